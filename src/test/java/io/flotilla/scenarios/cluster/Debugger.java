package io.flotilla.scenarios.cluster;

import com.sun.jdi.AbsentInformationException;
import com.sun.jdi.Bootstrap;
import com.sun.jdi.Location;
import com.sun.jdi.Method;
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
import java.io.IOException;
import java.util.Map;
import java.util.function.Function;

/** Holds the work of an unchanged node at an exact step, so that the node can be killed there. */
public final class Debugger {
  /** Makes the node reach the step. */
  public interface Trigger {
    void run() throws IOException;
  }

  private final VirtualMachine node;

  /** Attaches to a JVM that was started with {@link #jvmOption}. */
  public Debugger(int port) throws IOException, IllegalConnectorArgumentsException {
    AttachingConnector connector = Bootstrap.virtualMachineManager().attachingConnectors().stream()
        .filter(candidate -> candidate.name().equals("com.sun.jdi.SocketAttach")).findFirst().orElseThrow();
    Map<String, Connector.Argument> arguments = connector.defaultArguments();
    arguments.get("hostname").setValue("127.0.0.1");
    arguments.get("port").setValue(Integer.toString(port));
    node = connector.attach(arguments);
  }

  public static String jvmOption(int port) {
    return "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:" + port;
  }

  /** Returns once a thread has entered the method. That thread never continues. */
  public void holdThread(String className, String method, Trigger trigger) throws IOException, InterruptedException {
    hold(className, firstLineOf(method), EventRequest.SUSPEND_EVENT_THREAD, trigger);
  }

  /** Returns once a thread has entered the method. No thread continues. */
  public void holdNode(String className, String method, Trigger trigger) throws IOException, InterruptedException {
    hold(className, firstLineOf(method), EventRequest.SUSPEND_ALL, trigger);
  }

  /** Returns once a thread is about to leave the method at its closing brace. No thread continues. */
  public void holdNodeAfter(String className, String method, Trigger trigger) throws IOException, InterruptedException {
    hold(className, type -> lastLineOf(type.methodsByName(method).getFirst()), EventRequest.SUSPEND_ALL, trigger);
  }

  private static Function<ReferenceType, Location> firstLineOf(String method) {
    return type -> type.methodsByName(method).getFirst().location();
  }

  private static Location lastLineOf(Method method) {
    try {
      return method.allLineLocations().getLast();
    } catch (AbsentInformationException e) {
      throw new AssertionError(method + " has no line numbers", e);
    }
  }

  private void hold(String className, Function<ReferenceType, Location> step, int policy, Trigger trigger)
      throws IOException, InterruptedException {
    ClassPrepareRequest loading = node.eventRequestManager().createClassPrepareRequest();
    loading.addClassFilter(className);
    loading.enable();
    node.classesByName(className).forEach(type -> breakAt(step.apply(type), policy));
    trigger.run();
    while (true) {
      EventSet events = node.eventQueue().remove(Await.LIMIT.toMillis());
      if (events == null) {
        throw new AssertionError("the node does not reach the step in " + className);
      }
      for (Event event : events) {
        if (event instanceof ClassPrepareEvent loaded) {
          breakAt(step.apply(loaded.referenceType()), policy);
          events.resume();
        } else if (event instanceof BreakpointEvent hit && hit.location().declaringType().name().equals(className)) {
          return;
        }
      }
    }
  }

  private void breakAt(Location location, int policy) {
    BreakpointRequest breakpoint = node.eventRequestManager().createBreakpointRequest(location);
    breakpoint.setSuspendPolicy(policy);
    breakpoint.enable();
  }
}
