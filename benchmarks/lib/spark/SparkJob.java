import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.spark.SparkConf;
import org.apache.spark.api.java.JavaRDD;
import org.apache.spark.api.java.JavaSparkContext;
import scala.Tuple2;

/**
 * Runs wordcount or sort in one Spark session, once for each output, and prints each job's milliseconds:
 * {@code JOB INPUT REDUCERS OUTPUT...}.
 */
public final class SparkJob {
  private SparkJob() {}

  public static void main(String[] args) {
    int reducers = Integer.parseInt(args[2]);
    SparkConf conf = new SparkConf().setAppName(args[0]).setMaster("local[*]").set("spark.ui.enabled", "false")
        .set("spark.driver.host", "127.0.0.1").set("spark.driver.bindAddress", "127.0.0.1")
        .set("spark.serializer", "org.apache.spark.serializer.KryoSerializer").set("spark.log.level", "WARN");
    try (JavaSparkContext spark = new JavaSparkContext(conf)) {
      for (String output : List.of(args).subList(3, args.length)) {
        long startNanos = System.nanoTime();
        run(args[0], spark.textFile(args[1]), reducers, output);
        System.out.println(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos));
      }
    }
  }

  private static void run(String job, JavaRDD<String> lines, int reducers, String output) {
    if (job.equals("wordcount")) {
      lines.flatMap(line -> Words.of(line).iterator()).mapToPair(word -> new Tuple2<>(word, 1L)).reduceByKey(Long::sum, reducers)
          .map(count -> count._1() + "\t" + count._2()).saveAsTextFile(output);
    } else {
      // sortBy would shuffle each line twice, as the key and as the value.
      lines.mapToPair(line -> new Tuple2<>(line, "")).sortByKey(true, reducers).keys().saveAsTextFile(output);
    }
  }
}
