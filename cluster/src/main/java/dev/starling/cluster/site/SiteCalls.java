package dev.starling.cluster.site;

import akka.actor.ActorIdentity;
import akka.actor.ActorSelection;
import akka.actor.Identify;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.pattern.Patterns;
import akka.serialization.Serialization;
import akka.serialization.SerializationExtension;
import dev.starling.cluster.admission.Credentials;
import dev.starling.cluster.admission.Signed;
import dev.starling.cluster.admission.SiteGate;
import dev.starling.cluster.messages.SiteMessage;
import dev.starling.data.ShareableText;
import dev.starling.kryo.StarlingKryoSerializer;
import dev.starling.policy.RefusedException;
import dev.starling.policy.Rule;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Calls sites, for a submitter or for another site, and encodes their messages. Thread-safe. */
public final class SiteCalls {
  /** The name of the actor that answers on each site. */
  public static final String ACTOR = "site";

  /** The purpose with which questions are signed. */
  static final String QUESTION = "site-question";

  private static final String ANSWER = "site-answer";
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(20);

  /** Leaves room for the signature in Akka's largest frame, 4 MiB. */
  private static final int MAX_BYTES = 4_000_000;

  private final ActorSystem<?> system;
  private final Credentials credentials;
  private final Serialization serialization;

  public SiteCalls(ActorSystem<?> system, Credentials credentials) {
    this.system = system;
    this.credentials = credentials;
    serialization = SerializationExtension.get(Adapter.toClassic(system));
  }

  /**
   * The result of a call.
   *
   * @param site the name in the site's certificate; empty unless the site answered
   * @param content {@link SiteMessage.Unavailable} unless the site answered
   * @param refusal the site's reason; empty if it answered or stayed silent
   */
  public record Response(String site, SiteMessage content, String refusal, boolean isOfData) {
    static final Response SILENCE = refused("", false);

    static Response refused(String refusal, boolean isOfData) {
      return new Response("", new SiteMessage.Unavailable(), refusal, isOfData);
    }

    /** Returns the content if it is of the expected type. */
    public <T> Optional<T> as(Class<T> type) {
      return Optional.of(content).filter(type::isInstance).map(type::cast);
    }
  }

  /** Asks as a submitter; the future never fails. {@code address} is {@code HOST:PORT}. */
  public CompletableFuture<Response> ask(
      String address, SiteMessage.Question question, Duration timeout) {
    return call(
        address, false, question, timeout, signed -> credentials.verifySite(ANSWER, signed));
  }

  /** Asks as a site, which accepts answers from its own peers only. */
  CompletableFuture<Response> askPeer(
      String address, SiteMessage.Question question, Duration timeout, SiteGate gate) {
    return call(address, true, question, timeout, signed -> gate.admitPeer(ANSWER, signed));
  }

  /** Completes with whether the node at {@code address} runs as a site; fails if it is silent. */
  public CompletableFuture<Boolean> isSite(String address, Duration timeout) {
    return Patterns.ask(actorAt(address), new Identify(0), timeout)
        .thenApply(identity -> ((ActorIdentity) identity).getActorRef().isPresent())
        .toCompletableFuture();
  }

  /** Asks a site to leave. Completes with its refusal, or empty if it agrees; never fails. */
  public CompletableFuture<Optional<String>> stopSite(String address, String name) {
    return stop(address, true, name);
  }

  /** Asks a site to agree to the end of a run; completes as {@link #stopSite} does. */
  public CompletableFuture<Optional<String>> stopRun(String address, String runId) {
    return stop(address, false, runId);
  }

  private CompletableFuture<Optional<String>> stop(
      String address, boolean isOfSite, String target) {
    byte[] signed =
        credentials.sign(SiteStops.purpose(isOfSite), target.getBytes(StandardCharsets.UTF_8));
    return Patterns.askWithReplyTo(
            actorAt(address),
            replyTo -> new SiteMessage.Stop(isOfSite, signed, Adapter.toTyped(replyTo)),
            STOP_TIMEOUT)
        .handle(
            (reply, silence) ->
                reply instanceof SiteMessage.Reply got ? got.refusal() : "no answer")
        .thenApply(refusal -> Optional.of(refusal).filter(text -> !text.isEmpty()))
        .toCompletableFuture();
  }

  private ActorSelection actorAt(String address) {
    return Adapter.toClassic(system)
        .actorSelection("akka://" + system.name() + "@" + address + "/user/" + ACTOR);
  }

  private CompletableFuture<Response> call(
      String address,
      boolean isFromPeer,
      SiteMessage.Question question,
      Duration timeout,
      Function<byte[], Signed> verifier) {
    byte[] signed = credentials.sign(QUESTION, encode(question));
    return Patterns.askWithReplyTo(
            actorAt(address),
            replyTo -> new SiteMessage.Call(isFromPeer, signed, Adapter.toTyped(replyTo)),
            timeout)
        .handle(
            (reply, silence) ->
                reply instanceof SiteMessage.Reply got
                    ? read(got, question.runId(), verifier)
                    : Response.SILENCE)
        .toCompletableFuture();
  }

  private Response read(SiteMessage.Reply reply, String runId, Function<byte[], Signed> verifier) {
    if (!reply.refusal().isEmpty()) {
      return Response.refused(reply.refusal(), reply.isOfData());
    }
    try {
      Signed signed = verifier.apply(reply.signed());
      SiteMessage.Answer answer =
          decode(credentials.decrypt(signed.payload()), SiteMessage.Answer.class);
      if (!answer.runId().equals(runId)) {
        throw new RefusedException(Rule.SIGNATURE, "the answer belongs to another run");
      }
      String site = credentials.name().isPresent() ? signed.name() : answer.site();
      return new Response(site, answer.content(), "", false);
    } catch (RefusedException refusal) {
      return Response.refused("its answer is " + refusal.getMessage(), false);
    }
  }

  /** Returns the reply that only {@code caller} can read. */
  SiteMessage.Reply reply(Signed caller, SiteMessage.Answer answer) {
    byte[] signed = credentials.sign(ANSWER, credentials.encryptFor(caller, encode(answer)));
    return new SiteMessage.Reply("", false, signed);
  }

  private byte[] encode(SiteMessage message) {
    byte[] bytes = serialization.serialize(message).get();
    if (bytes.length > MAX_BYTES) {
      String text =
          "a message between sites has %d bytes, and at most %d fit: use fewer columns or a smaller model";
      throw ShareableText.attach(
          new IllegalArgumentException(text.formatted(bytes.length, MAX_BYTES)),
          "a message between sites may have %d bytes: use fewer columns or a smaller model",
          MAX_BYTES);
    }
    return bytes;
  }

  /**
   * @throws RefusedException if the bytes are not a message of that type
   */
  <T> T decode(byte[] bytes, Class<T> type) {
    Object message =
        serialization.deserialize(bytes, StarlingKryoSerializer.IDENTIFIER, "").getOrElse(() -> "");
    if (!type.isInstance(message)) {
      throw new RefusedException(Rule.SIGNATURE, "the signed message is malformed");
    }
    return type.cast(message);
  }
}
