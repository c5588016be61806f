package dev.starling.cluster.site;

import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodeException;
import dev.starling.federation.SiteFault;
import dev.starling.platform.Daemons;
import dev.starling.site.Answer;
import dev.starling.site.Question;
import dev.starling.site.SiteCodec;
import java.io.IOException;
import java.net.ProtocolException;
import java.net.SocketTimeoutException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;

/**
 * Puts a command's questions to sites. It only opens connections, so it works behind any firewall
 * that lets it out. Thread-safe.
 */
public final class SiteClient implements AutoCloseable {
  /** The section of the manual for parties that cannot be reached from outside. */
  public static final String VPN_PAGE = "docs/sites.md#sites-behind-firewalls";

  // A site that hangs on its disk still keeps its connections alive, so each answer has a deadline.
  private static final long SHORT_SECONDS = 30;

  /** A site may read a large table before it answers, or send a model over a slow link. */
  private static final long LONG_SECONDS = 120;

  private final Party self;

  /** By address, a connection that has answered and is not in use. */
  private final Map<String, SiteConnection> idle = new ConcurrentHashMap<>();

  /** By a site's own address, the one that the user has given for it. */
  private final Map<String, HostPort> routes = new ConcurrentHashMap<>();

  private volatile boolean isClosed;

  public SiteClient(Party self) {
    this.self = self;
  }

  public Credentials credentials() {
    return self.credentials();
  }

  /**
   * Returns the site at an address, with the name in its certificate. Later questions take the same
   * route, which may lead through port forwarding.
   *
   * @throws NodeException with a one-line message if no site of this federation answers
   */
  public Answer.KnownSite identify(HostPort address) {
    try {
      SiteConnection connection = SiteConnection.open(address, self);
      keep(connection.siteAddress(), connection);
      routes.put(connection.siteAddress(), address);
      return new Answer.KnownSite(connection.siteName(), connection.siteAddress(), true);
    } catch (MisfitException misfit) {
      throw new NodeException(misfit.getMessage(), misfit);
    } catch (IOException fault) {
      throw new NodeException(
          "no site answers at %s (%s): check the address, or name another site. If the site runs but cannot be reached from outside, see %s"
              .formatted(address, fault.getMessage(), VPN_PAGE),
          fault);
    }
  }

  /**
   * Asks a site. The future never fails: a site that cannot be reached gives a failure of the kind
   * {@link SiteFault#UNREACHABLE}.
   *
   * @throws IllegalArgumentException if the question is too large
   */
  public CompletableFuture<Answer> ask(Answer.KnownSite site, Question question) {
    byte[] _ = SiteCodec.encode(question);
    boolean isShort =
        question instanceof Question.GetStatus || question instanceof Question.StopRun;
    long seconds = isShort ? SHORT_SECONDS : LONG_SECONDS;
    String late = "no answer at %s within %d s".formatted(site.address(), seconds);
    return CompletableFuture.supplyAsync(
            () -> answer(site, question), work -> Daemons.start("site-client", work))
        .completeOnTimeout(
            new Answer.Failure(new SiteFault(SiteFault.UNREACHABLE, late)),
            seconds,
            TimeUnit.SECONDS);
  }

  private Answer answer(Answer.KnownSite site, Question question) {
    try {
      SiteConnection used = idle.remove(site.address());
      if (used != null) {
        try {
          return call(used, site, question);
        } catch (SocketTimeoutException silent) {
          throw silent;
        } catch (IOException closedMeanwhile) {
          // A site closes a connection that has been idle, and every question may be repeated.
        }
      }
      HostPort route = routes.getOrDefault(site.address(), HostPort.parse(site.address(), 0));
      return call(SiteConnection.open(route, self), site, question);
    } catch (MisfitException misfit) {
      return new Answer.Failure(new SiteFault(SiteFault.ERROR, misfit.getMessage()));
    } catch (IOException | IllegalArgumentException fault) {
      String text = "no answer at %s (%s)".formatted(site.address(), fault.getMessage());
      return new Answer.Failure(new SiteFault(SiteFault.UNREACHABLE, text));
    }
  }

  private Answer call(SiteConnection connection, Answer.KnownSite site, Question question)
      throws IOException {
    try {
      if (!connection.siteName().equals(site.name())) {
        throw new MisfitException(
            "it answers with the certificate of " + connection.siteName(), null);
      }
      if (!(connection.call(question) instanceof Answer answer)) {
        throw new ProtocolException("the reply is no answer");
      }
      keep(site.address(), connection);
      return answer;
    } catch (IOException fault) {
      connection.close();
      throw fault;
    }
  }

  private void keep(String address, SiteConnection connection) {
    CloseHelper.quietClose(idle.put(address, connection));
    if (isClosed) {
      close();
    }
  }

  @Override
  public void close() {
    isClosed = true;
    idle.values().forEach(SiteConnection::close);
  }
}
