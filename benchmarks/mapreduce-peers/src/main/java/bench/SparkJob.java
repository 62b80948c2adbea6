package bench;

import java.util.concurrent.TimeUnit;
import org.apache.spark.SparkConf;
import org.apache.spark.api.java.JavaRDD;
import org.apache.spark.api.java.JavaSparkContext;
import scala.Tuple2;

/**
 * Runs wordcount or sort on Spark in one JVM, and prints the job's milliseconds: {@code JOB INPUT OUTPUT REDUCERS TASKS-AT-ONCE [FIRST-OUTPUT]}.
 * With the last argument, the same job first runs once to warm the JVM.
 */
public final class SparkJob {
  private SparkJob() {}

  public static void main(String[] args) {
    int reducers = Integer.parseInt(args[3]);
    SparkConf conf = new SparkConf().setAppName(args[0]).setMaster("local[" + args[4] + "]").set("spark.ui.enabled", "false")
        .set("spark.driver.host", "127.0.0.1").set("spark.driver.bindAddress", "127.0.0.1").set("spark.local.dir", args[2] + ".tmp");
    try (JavaSparkContext spark = new JavaSparkContext(conf)) {
      if (args.length > 5) {
        run(args[0], spark.textFile(args[1]), reducers, args[5]);
      }
      long startNanos = System.nanoTime();
      run(args[0], spark.textFile(args[1]), reducers, args[2]);
      System.out.println(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos));
    }
  }

  private static void run(String job, JavaRDD<String> lines, int reducers, String output) {
    if (job.equals("wordcount")) {
      lines.flatMap(line -> Words.of(line).iterator()).mapToPair(word -> new Tuple2<>(word, 1L)).reduceByKey(Long::sum, reducers)
          .map(count -> count._1() + "\t" + count._2()).saveAsTextFile(output);
    } else {
      lines.sortBy(line -> line, true, reducers).saveAsTextFile(output);
    }
  }
}
