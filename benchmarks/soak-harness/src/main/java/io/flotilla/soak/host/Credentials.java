package io.flotilla.soak.host;

/** What the clients prove their user with. The clients of etcd and ZooKeeper use the certificate. */
public record Credentials(Certificates certificates, String token, String s3KeyId, String s3Secret, String greedyToken) {
  public static final String GREEDY_USER = "greedy";
}
