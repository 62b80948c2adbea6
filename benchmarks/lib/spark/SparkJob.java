import static org.apache.spark.sql.functions.col;
import static org.apache.spark.sql.functions.concat_ws;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.spark.SparkConf;
import org.apache.spark.api.java.JavaRDD;
import org.apache.spark.api.java.function.FlatMapFunction;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Encoders;
import org.apache.spark.sql.SparkSession;
import scala.Tuple2;

/**
 * Runs wordcount or sort in one Spark session, once for each output, and prints each job's milliseconds:
 * {@code RDDs|DataFrames JOB INPUT REDUCERS OUTPUT...}.
 */
public final class SparkJob {
  private static final FlatMapFunction<String, String> WORDS = line -> Words.of(line).iterator();

  private SparkJob() {}

  public static void main(String[] args) {
    String job = args[1];
    String input = args[2];
    int reducers = Integer.parseInt(args[3]);
    SparkSession spark = SparkSession.builder().config(settings(reducers)).appName(job).getOrCreate();
    spark.sessionState().analyzer(); // Spark creates it lazily, but it belongs to the session's start.
    for (String output : List.of(args).subList(4, args.length)) {
      long startNanos = System.nanoTime();
      if (args[0].equals("RDDs")) {
        run(job, spark.sparkContext().textFile(input, 2).toJavaRDD(), reducers, output);
      } else {
        run(job, spark.read().textFile(input), output);
      }
      System.out.println(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos));
    }
    spark.stop();
  }

  /** With the default of 128 MiB, DataFrames would split 300 MB unevenly between two cores. */
  private static SparkConf settings(int reducers) {
    return new SparkConf().setMaster("local[*]").set("spark.ui.enabled", "false").set("spark.log.level", "WARN")
        .set("spark.driver.host", "127.0.0.1").set("spark.driver.bindAddress", "127.0.0.1")
        .set("spark.serializer", "org.apache.spark.serializer.KryoSerializer")
        .set("spark.sql.shuffle.partitions", Integer.toString(reducers)).set("spark.sql.files.maxPartitionBytes", "1g");
  }

  private static void run(String job, JavaRDD<String> lines, int reducers, String output) {
    if (job.equals("wordcount")) {
      lines.flatMap(WORDS).mapToPair(word -> new Tuple2<>(word, 1L)).reduceByKey(Long::sum, reducers)
          .map(count -> count._1() + "\t" + count._2()).saveAsTextFile(output);
    } else {
      // sortBy would shuffle each line twice, as the key and as the value.
      lines.mapToPair(line -> new Tuple2<>(line, "")).sortByKey(true, reducers).keys().saveAsTextFile(output);
    }
  }

  private static void run(String job, Dataset<String> lines, String output) {
    if (job.equals("wordcount")) {
      lines.flatMap(WORDS, Encoders.STRING()).groupBy("value").count()
          .select(concat_ws("\t", col("value"), col("count"))).write().text(output);
    } else {
      lines.sort("value").write().text(output);
    }
  }
}
