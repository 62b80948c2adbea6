import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.openapitools.client.ApiClient;
import org.openapitools.client.ApiException;
import org.openapitools.client.api.KeysApi;
import org.openapitools.client.model.Batch;
import org.openapitools.client.model.Check;
import org.openapitools.client.model.KeyItem;
import org.openapitools.client.model.Operation;
import org.openapitools.client.model.Problem;

/** A user's program with the generated client. Its arguments are a node's URL and the file with a token. */
class UseClient {
  private final ApiClient client = new ApiClient();
  private final KeysApi keys = new KeysApi(client);

  void main(String[] arguments) throws Exception {
    client.setBasePath(arguments[0]).setTempFolderPath(".");
    client.setBearerToken(Files.readString(Path.of(arguments[1])).strip());
    File value = Files.write(Path.of("value"), HexFormat.of().parseHex("00ff0d0ac328")).toFile();

    IO.println("written: " + keys.putKey("a/b", value, 0L, null, null, null, null, null, null).getVersion());
    IO.println("read: " + HexFormat.of().formatHex(Files.readAllBytes(keys.getKey("a/b", null, null, null).toPath())));
    for (KeyItem item : keys.scanKeys("a/", null, null, null, null, null, null, null, null, null).getItems()) {
      IO.println("scanned: " + item.getKey() + " " + HexFormat.of().formatHex(item.getValue()));
    }
    try {
      keys.putKey("a/b", value, 0L, null, null, null, null, null, null);
    } catch (ApiException refused) {
      print("second write", refused);
    }
    try {
      keys.runBatch(new Batch().addIfItem(new Check().key("a/b").absent(true))
          .addThenItem(new Operation().op(Operation.OpEnum.DELETE).key("a/b")), null, null);
    } catch (ApiException refused) {
      print("batch", refused);
    }
  }

  private void print(String request, ApiException refused) throws Exception {
    Problem problem = client.getObjectMapper().readValue(refused.getResponseBody(), Problem.class);
    IO.println(request + ": " + refused.getCode() + " " + problem.getOutcome() + " at version " + problem.getVersion());
  }
}
