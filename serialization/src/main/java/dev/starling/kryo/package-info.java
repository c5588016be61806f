/**
 * The wire format of control plane messages: an Akka serializer built on Kryo.
 *
 * <p>Only registered types are written or read. A module names its messages in a class, which the
 * configuration lists:
 *
 * <pre>
 *   public final class ClusterMessages implements KryoRegistrations {
 *     public List&lt;Class&lt;?&gt;&gt; messages() {
 *       return List.of(Request.class, Reply.class);
 *     }
 *   }
 *
 *   starling.kryo.registrations = ["dev.starling.cluster.ClusterMessages"]
 *   akka.actor.serializers.starling-kryo = "dev.starling.kryo.StarlingKryoSerializer"
 *   akka.actor.serialization-bindings."…the marker interface…" = starling-kryo
 * </pre>
 *
 * <p>A message is a record or an enum constant. The components of a record may be
 *
 * <ul>
 *   <li>primitives and their boxes, {@code String}, {@code byte[]}, {@code int[]}, {@code long[]},
 *       {@code float[]}, {@code double[]};
 *   <li>enums;
 *   <li>{@code ActorRef<…>} of Akka Typed;
 *   <li>records, or an interface that records and enums implement;
 *   <li>a {@code List} of any of these.
 * </ul>
 *
 * <p>No component may be null. The encoding is Kryo's, with numbers of fixed width. The records may
 * change between builds, because only nodes with the same {@link
 * dev.starling.kryo.MessageFingerprint} form a cluster, and a message is stored only with its
 * {@link dev.starling.kryo.MessageSchema}.
 *
 * <p>Input is untrusted: lengths are checked against the remaining bytes before any allocation,
 * nesting is bounded, no class is looked up by name, trailing bytes are an error, and every failure
 * is a {@link dev.starling.kryo.MalformedMessageException}.
 */
package dev.starling.kryo;
