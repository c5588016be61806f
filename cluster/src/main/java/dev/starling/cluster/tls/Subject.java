package dev.starling.cluster.tls;

import dev.starling.check.Check;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;

/**
 * The name and the role in a certificate's subject, {@code /O=NAME/OU=ROLE/CN=starling}. The common
 * name is the one that all certificates of a cluster share.
 */
public record Subject(String name, Role role) {
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");

  public Subject {
    Check.argument(
        NAME.matcher(name).matches(),
        "a name must be 1 to 64 letters, digits, '.', '-' and '_', beginning with a letter or digit, was '%s'",
        name);
  }

  /** Returns the subject of a certificate; empty unless it has exactly one valid name and role. */
  public static Optional<Subject> of(X509Certificate certificate) {
    return of(certificate.getSubjectX500Principal());
  }

  static Optional<Subject> of(X500Principal principal) {
    List<Rdn> parts;
    try {
      parts = new LdapName(principal.getName()).getRdns();
    } catch (InvalidNameException malformed) {
      return Optional.empty();
    }
    if (parts.stream().anyMatch(part -> part.size() > 1)) {
      return Optional.empty();
    }
    Optional<Role> role = only("OU", parts).flatMap(Role::parse);
    return only("O", parts)
        .filter(NAME.asMatchPredicate())
        .flatMap(name -> role.map(found -> new Subject(name, found)));
  }

  private static Optional<String> only(String type, List<Rdn> parts) {
    List<Rdn> found = parts.stream().filter(part -> part.getType().equalsIgnoreCase(type)).toList();
    return found.size() == 1 && found.get(0).getValue() instanceof String value
        ? Optional.of(value)
        : Optional.empty();
  }

  public boolean isSubmitter() {
    return role == Role.SUBMITTER;
  }

  X500Principal principal() {
    return new X500Principal("CN=starling,OU=" + role.key() + ",O=" + name);
  }

  /** Returns text such as {@code site north}. */
  @Override
  public String toString() {
    return role.key() + " " + name;
  }
}
