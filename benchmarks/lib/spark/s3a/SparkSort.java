import org.apache.hadoop.io.NullWritable;
import org.apache.hadoop.io.Text;
import org.apache.hadoop.mapreduce.lib.output.TextOutputFormat;
import org.apache.spark.api.java.JavaSparkContext;
import scala.Tuple2;

/** Sorts lines on Spark: {@code INPUT OUTPUT}. It avoids {@code saveAsTextFile}, which ignores s3a's committers. */
public final class SparkSort {
  private static final int PARTS = 3;

  private SparkSort() {}

  public static void main(String[] args) {
    try (JavaSparkContext spark = new JavaSparkContext("local[2]", "sort")) {
      spark.textFile(args[0]).sortBy(line -> line, true, PARTS)
          .mapToPair(line -> new Tuple2<>(NullWritable.get(), new Text(line)))
          .saveAsNewAPIHadoopFile(args[1], NullWritable.class, Text.class, TextOutputFormat.class);
    }
  }
}
