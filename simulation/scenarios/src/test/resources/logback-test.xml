<configuration>
  <!-- The nodes' log lines would show real time, not virtual time. To see what happens in a run, replay its seed with a trace. -->
  <root level="OFF"/>
</configuration>
