import java.util.List;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.contract.AbstractBondedFSContract;
import org.apache.hadoop.fs.contract.AbstractContractCreateTest;
import org.apache.hadoop.fs.contract.AbstractContractDeleteTest;
import org.apache.hadoop.fs.contract.AbstractContractMkdirTest;
import org.apache.hadoop.fs.contract.AbstractContractOpenTest;
import org.apache.hadoop.fs.contract.AbstractContractRenameTest;
import org.apache.hadoop.fs.contract.AbstractContractSeekTest;
import org.apache.hadoop.fs.contract.AbstractFSContract;
import org.apache.hadoop.fs.contract.ContractOptions;
import org.apache.hadoop.fs.contract.ContractTestUtils;
import org.junit.runner.JUnitCore;
import org.junit.runner.Result;
import org.junit.runner.notification.Failure;
import org.junit.runner.notification.RunListener;

/**
 * Runs Hadoop's contract tests for file systems through s3a, in the bucket that the property {@code bucket} names.
 * The tests come from hadoop-common's test jar. This class binds them to s3a.
 */
public final class Contracts {
  private Contracts() {}

  public static void main(String[] args) {
    JUnitCore junit = new JUnitCore();
    junit.addListener(new Printer());
    int failed = 0;
    for (Class<?> tests : List.of(Create.class, Open.class, Seek.class, Rename.class, Delete.class, Mkdir.class)) {
      Result result = junit.run(tests);
      int skipped = result.getAssumptionFailureCount();
      System.out.printf("%s: %s passed, %s skipped, %s failed%n", tests.getSimpleName(),
          result.getRunCount() - skipped - result.getFailureCount(), skipped, result.getFailureCount());
      failed += result.getFailureCount();
    }
    System.exit(failed == 0 ? 0 : 1);
  }

  private static final class Printer extends RunListener {
    @Override
    public void testFailure(Failure failure) {
      System.out.println("  FAILED " + failure.getDescription().getMethodName() + ": " + failure.getTrimmedTrace());
    }

    @Override
    public void testAssumptionFailure(Failure failure) {
      System.out.println("  skipped " + failure.getDescription().getMethodName() + ": " + failure.getMessage());
    }
  }

  /** How s3a behaves with any server. The tests choose their expectations by it. */
  private static final class S3a extends AbstractBondedFSContract implements ContractOptions {
    private static final List<String> TRAITS = List.of(IS_BLOBSTORE, IS_CASE_SENSITIVE, CREATE_VISIBILITY_DELAYED,
        CREATE_FILE_UNDER_FILE_ALLOWED, RENAME_CREATES_DEST_DIRS, RENAME_REMOVE_DEST_IF_EMPTY_DIR, SUPPORTS_GETFILESTATUS,
        SUPPORTS_SEEK, SUPPORTS_SEEK_ON_CLOSED_FILE, SUPPORTS_POSITIONED_READABLE, REJECTS_SEEK_PAST_EOF,
        SUPPORTS_STRICT_EXCEPTIONS);

    S3a(Configuration conf) {
      super(conf);
      conf.set("fs.contract.test.fs.s3a", "s3a://" + System.getProperty("bucket"));
      TRAITS.forEach(trait -> conf.setBoolean(getConfKey(trait), true));
    }

    @Override
    public String getScheme() {
      return "s3a";
    }
  }

  public static final class Create extends AbstractContractCreateTest {
    @Override
    protected AbstractFSContract createContract(Configuration conf) {
      return new S3a(conf);
    }
  }

  public static final class Open extends AbstractContractOpenTest {
    @Override
    protected AbstractFSContract createContract(Configuration conf) {
      return new S3a(conf);
    }

    /** s3a calls every file encrypted, without asking the server. */
    @Override
    protected boolean areZeroByteFilesEncrypted() {
      return true;
    }
  }

  public static final class Seek extends AbstractContractSeekTest {
    @Override
    protected AbstractFSContract createContract(Configuration conf) {
      return new S3a(conf);
    }
  }

  public static final class Rename extends AbstractContractRenameTest {
    @Override
    protected AbstractFSContract createContract(Configuration conf) {
      return new S3a(conf);
    }

    @Override
    public void testRenameDirIntoExistingDir() {
      ContractTestUtils.skip("s3a refuses to rename a folder to one that is not empty");
    }

    @Override
    public void testRenameFileUnderFileSubdir() {
      ContractTestUtils.skip("s3a looks only at the target's parent");
    }
  }

  public static final class Delete extends AbstractContractDeleteTest {
    @Override
    protected AbstractFSContract createContract(Configuration conf) {
      return new S3a(conf);
    }
  }

  public static final class Mkdir extends AbstractContractMkdirTest {
    @Override
    protected AbstractFSContract createContract(Configuration conf) {
      return new S3a(conf);
    }
  }
}
