<configuration>
  <!-- The clients log each lost connection. The soak counts failed calls instead. -->
  <root level="OFF"/>
</configuration>
