package dev.starling.cluster.joining;

import akka.cluster.ConfigValidation;
import akka.cluster.Invalid;
import akka.cluster.JoinConfigCompatChecker;
import akka.cluster.Valid;
import com.typesafe.config.Config;
import dev.starling.cluster.tls.Role;
import dev.starling.cluster.tls.TlsIdentity;
import dev.starling.cluster.tls.TlsSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import scala.collection.immutable.Seq;
import scala.jdk.javaapi.CollectionConverters;

/**
 * An Akka join compatibility check that keeps a site and a node without a site's certificate out of
 * each other's cluster. A node declares its own role here, so the check only turns a mistake into a
 * clear error; {@code MemberScreen} checks the certificate itself.
 */
public final class RoleCheck extends JoinConfigCompatChecker {
  private static final String HAS_ROLE = "starling.admission.has-site-role";
  private static final String REQUIRES_ROLE = "starling.admission.requires-site-role";

  /** Called by Akka. */
  public RoleCheck() {}

  /** Returns the settings by which a node declares its role and its requirement. */
  public static Map<String, Object> settings(Optional<TlsSettings> tls, boolean isSite) {
    boolean hasRole =
        tls.flatMap(files -> TlsIdentity.read(files).subject())
            .filter(subject -> subject.role() == Role.SITE)
            .isPresent();
    return Map.of(HAS_ROLE, hasRole, REQUIRES_ROLE, isSite && hasRole);
  }

  @Override
  public Seq<String> requiredKeys() {
    return CollectionConverters.asScala(List.of(HAS_ROLE, REQUIRES_ROLE)).toList();
  }

  @Override
  public ConfigValidation check(Config theirs, Config ours) {
    String reason = "a cluster of sites admits only certificates with the role site";
    return admits(ours, theirs) && admits(theirs, ours)
        ? Valid.getInstance()
        : new Invalid(CollectionConverters.asScala(List.of(reason)).toList());
  }

  private static boolean admits(Config node, Config other) {
    return !isSet(node, REQUIRES_ROLE) || isSet(other, HAS_ROLE);
  }

  private static boolean isSet(Config config, String key) {
    return config.hasPath(key) && config.getBoolean(key);
  }
}
