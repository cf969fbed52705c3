import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;

/** Asks each URL once a second with Java's HttpClient. bench/src/clients/programs.ts explains the arguments and the output. */
class Ask {
  public static void main(String[] arguments) {
    for (var argument : arguments) {
      var fields = argument.split(",");
      new Thread(() -> ask(fields[0], Long.parseLong(fields[1]), fields[2].equals("tuned"))).start();
    }
  }

  static void ask(String url, long from, boolean isTuned) {
    var client = isTuned ? HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build() : HttpClient.newHttpClient();
    var request = HttpRequest.newBuilder(URI.create(url)).timeout(Duration.ofSeconds(3)).build();
    try {
      Thread.sleep(Math.max(0, from - System.currentTimeMillis()));
      for (;;) {
        long began = System.currentTimeMillis();
        var site = "-";
        try {
          var response = client.send(request, HttpResponse.BodyHandlers.ofString());
          if (response.statusCode() == 200) site = response.body();
        } catch (IOException failure) {
          System.err.println(url + " " + failure);
        }
        Thread.sleep(Math.max(0, began + 1000 - System.currentTimeMillis()));
        System.out.println(url + " " + began + " " + System.currentTimeMillis() + " " + site);
      }
    } catch (InterruptedException end) {
      return;
    }
  }
}
