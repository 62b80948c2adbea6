package io.flotilla.scenarios.compatibility;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.ReferenceType;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.AttachingConnector;
import com.sun.jdi.connect.Connector;
import com.sun.jdi.connect.IllegalConnectorArgumentsException;
import com.sun.jdi.event.BreakpointEvent;
import com.sun.jdi.event.ClassPrepareEvent;
import com.sun.jdi.event.Event;
import com.sun.jdi.event.EventSet;
import com.sun.jdi.request.BreakpointRequest;
import com.sun.jdi.request.ClassPrepareRequest;
import com.sun.jdi.request.EventRequest;
import io.flotilla.scenarios.cluster.Await;
import java.io.IOException;
import java.util.Map;

/** Holds the work of an unchanged node at an exact step, so that the node can be killed there. */
final class Debugger {
  /** Makes the node reach the step. */
  interface Trigger {
    void run() throws IOException;
  }

  private final VirtualMachine node;

  /** Attaches to a JVM that was started with {@link #jvmOption}. */
  Debugger(int port) throws IOException, IllegalConnectorArgumentsException {
    AttachingConnector connector = Bootstrap.virtualMachineManager().attachingConnectors().stream()
        .filter(candidate -> candidate.name().equals("com.sun.jdi.SocketAttach")).findFirst().orElseThrow();
    Map<String, Connector.Argument> arguments = connector.defaultArguments();
    arguments.get("hostname").setValue("127.0.0.1");
    arguments.get("port").setValue(Integer.toString(port));
    node = connector.attach(arguments);
  }

  static String jvmOption(int port) {
    return "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:" + port;
  }

  /** Returns once a thread has entered the method. That thread never continues. */
  void holdThread(String className, String method, Trigger trigger) throws IOException, InterruptedException {
    hold(className, method, EventRequest.SUSPEND_EVENT_THREAD, trigger);
  }

  /** Returns once a thread has entered the method. No thread continues. */
  void holdNode(String className, String method, Trigger trigger) throws IOException, InterruptedException {
    hold(className, method, EventRequest.SUSPEND_ALL, trigger);
  }

  private void hold(String className, String method, int policy, Trigger trigger) throws IOException, InterruptedException {
    ClassPrepareRequest loading = node.eventRequestManager().createClassPrepareRequest();
    loading.addClassFilter(className);
    loading.enable();
    node.classesByName(className).forEach(type -> breakAt(type, method, policy));
    trigger.run();
    while (true) {
      EventSet events = node.eventQueue().remove(Await.LIMIT.toMillis());
      if (events == null) {
        throw new AssertionError("the node does not reach %s.%s".formatted(className, method));
      }
      for (Event event : events) {
        if (event instanceof ClassPrepareEvent loaded) {
          breakAt(loaded.referenceType(), method, policy);
          events.resume();
        } else if (event instanceof BreakpointEvent hit && hit.location().declaringType().name().equals(className)) {
          return;
        }
      }
    }
  }

  private void breakAt(ReferenceType type, String method, int policy) {
    BreakpointRequest breakpoint =
        node.eventRequestManager().createBreakpointRequest(type.methodsByName(method).getFirst().location());
    breakpoint.setSuspendPolicy(policy);
    breakpoint.enable();
  }
}
