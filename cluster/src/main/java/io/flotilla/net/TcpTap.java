package io.flotilla.net;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.dispatch.Envelope;
import org.apache.pekko.dispatch.MailboxType;
import org.apache.pekko.dispatch.MessageQueue;
import org.apache.pekko.dispatch.ProducesMessageQueue;
import org.apache.pekko.dispatch.UnboundedMailbox;
import org.apache.pekko.dispatch.UnboundedMessageQueueSemantics;
import org.apache.pekko.io.Tcp;
import scala.Option;

/**
 * The mailbox of Pekko's TCP actors. It shows their commands to {@link Sockets}. Pekko's remoting has no setting that limits its connections or
 * closes silent ones, and a proxy in front of it would copy every message (decision 0090).
 */
public final class TcpTap implements MailboxType, ProducesMessageQueue<TcpTap.Queue> {
  /** The settings that put this mailbox into an actor system. */
  public static final Config CONFIG = ConfigFactory.parseString("""
      pekko.actor {
        mailbox.flotilla-tcp-tap.mailbox-type = "%s"
        deployment {
          "/IO-TCP".mailbox = pekko.actor.mailbox.flotilla-tcp-tap
          "/IO-TCP/selectors/*/*".mailbox = pekko.actor.mailbox.flotilla-tcp-tap
        }
      }
      """.formatted(TcpTap.class.getName()));

  /** Called by Pekko. */
  public TcpTap(ActorSystem.Settings settings, Config config) {}

  /**
   * The addresses of the incoming connections from which nothing has been read yet, joined by "or". Pekko does not say
   * for which connection it creates a TLS engine, but it is one of these, and usually there is only one.
   */
  public static String newPeersOf(ActorSystem system) {
    return String.join(" or ", Sockets.of(system).unheardHosts());
  }

  @Override
  public MessageQueue create(Option<ActorRef> owner, Option<ActorSystem> system) {
    return new Queue(Sockets.of(system.get()));
  }

  /** The queue of one actor. */
  public static final class Queue implements MessageQueue, UnboundedMessageQueueSemantics {
    private final MessageQueue messages = new UnboundedMailbox.MessageQueue();
    private final Sockets sockets;
    private volatile boolean hasAsked;

    private Queue(Sockets sockets) {
      this.sockets = sockets;
    }

    @Override
    public void enqueue(ActorRef receiver, Envelope envelope) {
      messages.enqueue(receiver, switch (envelope.message()) {
        case Tcp.Bind bind -> envelope.copy(sockets.guarded(bind), envelope.sender());
        case Tcp.Connect connect -> envelope.copy(sockets.recorded(connect), envelope.sender());
        case Tcp.ResumeReading$ _ -> {
          onAskedForBytes(receiver);
          yield envelope;
        }
        default -> envelope;
      });
    }

    /** A stream asks its connection for more only after it has received some. */
    private void onAskedForBytes(ActorRef connection) {
      if (hasAsked) {
        sockets.onHeard(connection);
      }
      hasAsked = true;
    }

    @Override
    public Envelope dequeue() {
      return messages.dequeue();
    }

    @Override
    public int numberOfMessages() {
      return messages.numberOfMessages();
    }

    @Override
    public boolean hasMessages() {
      return messages.hasMessages();
    }

    @Override
    public void cleanUp(ActorRef owner, MessageQueue deadLetters) {
      messages.cleanUp(owner, deadLetters);
    }
  }
}
