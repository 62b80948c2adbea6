import org.apache.solr.embedded.JettyConfig;
import org.apache.solr.embedded.JettySolrRunner;

/** One node of Solr on 127.0.0.1. Its arguments are its home folder and its port. */
public class SolrNode {
  public static void main(String[] arguments) throws Exception {
    JettyConfig jetty = JettyConfig.builder().setContext("/solr").setPort(Integer.parseInt(arguments[1])).build();
    new JettySolrRunner(arguments[0], jetty).start();
  }
}
