package io.flotilla.scenarios.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * What Surefire has reported.
 *
 * @param run the number of tests that were not skipped
 * @param skipped by reason, the number of skipped tests
 */
record TestReports(int run, SortedMap<String, Integer> skipped) {
  /** Reads the reports of these modules. Those of earlier builds are still in the same folders, and do not count. */
  static TestReports writtenSince(Instant start, List<Path> targets) throws IOException {
    List<Path> files = new ArrayList<>();
    for (Path target : targets) {
      files.addAll(Modules.filesBelow(target.resolve("surefire-reports"), ".xml"));
    }
    int run = 0;
    SortedMap<String, Integer> skipped = new TreeMap<>();
    for (Path file : files) {
      if (!Files.getLastModifiedTime(file).toInstant().isBefore(start)) {
        Document report = parse(file);
        NodeList skips = report.getElementsByTagName("skipped");
        run += report.getElementsByTagName("testcase").getLength() - skips.getLength();
        for (int i = 0; i < skips.getLength(); i++) {
          skipped.merge(reasonOf((Element) skips.item(i)), 1, Integer::sum);
        }
      }
    }
    return new TestReports(run, skipped);
  }

  /** A disabled test has a message. A test whose assumption has failed has a stack trace. */
  private static String reasonOf(Element skip) {
    String text = skip.getAttribute("message").isEmpty() ? skip.getTextContent().strip() : skip.getAttribute("message");
    return text.lines().findFirst().orElse("no reason is given")
        .replaceFirst("^([\\w.]+Exception: )?(Assumption failed: )?", "");
  }

  private static Document parse(Path report) throws IOException {
    try {
      return DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder().parse(report.toFile());
    } catch (ParserConfigurationException | SAXException e) {
      throw new IOException("cannot read " + report, e);
    }
  }
}
