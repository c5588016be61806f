package dev.starling.cluster.tls;

import dev.starling.cluster.NodeException;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A node's certificate with its intermediates, and the authorities that the node trusts.
 *
 * @param certificates the node's own certificate first, each followed by its issuer
 * @param bundle all certificates of the authority file, valid or not
 * @param authorities the trust anchors; those of the bundle that were not valid are left out
 * @param firstToExpire the certificate that expires first on the path to the trust anchor, the
 *     anchor included
 */
record CertificateChain(
    List<X509Certificate> certificates,
    List<X509Certificate> bundle,
    List<X509Certificate> authorities,
    X509Certificate firstToExpire) {
  static final String CERTIFICATE = "cluster.tls.certificate";
  static final String AUTHORITY = "cluster.tls.authority";

  // Object identifiers of RFC 5280, section 4.2.1.12.
  private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
  private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";
  private static final String ANY_USAGE = "2.5.29.37.0";

  private static final Comparator<X509Certificate> BY_EXPIRY =
      Comparator.comparing(CertificateChain::expiry);

  /**
   * Reads the certificate file and the authority file, and finds the path from one to the other.
   *
   * @throws NodeException if there is no path that is valid at {@code now}, or if the certificate
   *     is not for both ends of a connection
   */
  static CertificateChain read(TlsSettings files, Instant now) {
    List<X509Certificate> presented = CertificateFile.read(CERTIFICATE, files.certificate());
    List<X509Certificate> bundle = CertificateFile.read(AUTHORITY, files.authority());
    X509Certificate own = presented.get(0);
    if (!isValid(own, now)) {
      throw TlsIdentity.refused(CERTIFICATE, files.certificate(), notValid(own, now), null);
    }
    requireBothUsages(own, files);

    List<X509Certificate> chain = withIssuers(own, validOf(presented, now));
    List<X509Certificate> authorities = validOf(bundle, now);
    List<X509Certificate> path = new ArrayList<>();
    for (X509Certificate link : chain) {
      path.add(link);
      Optional<X509Certificate> anchor = issuer(link, authorities);
      if (anchor.isPresent()) {
        path.add(anchor.get());
        return new CertificateChain(
            chain, bundle, authorities, path.stream().min(BY_EXPIRY).orElseThrow());
      }
    }
    throw noPath(files, chain, presented, bundle, now);
  }

  /** Returns a copy that trusts the authorities of the bundle that are valid at {@code now}. */
  CertificateChain withAuthoritiesValidAt(Instant now) {
    return new CertificateChain(certificates, bundle, validOf(bundle, now), firstToExpire);
  }

  X509Certificate own() {
    return certificates.get(0);
  }

  static Instant expiry(X509Certificate certificate) {
    return certificate.getNotAfter().toInstant();
  }

  private static NodeException noPath(
      TlsSettings files,
      List<X509Certificate> chain,
      List<X509Certificate> presented,
      List<X509Certificate> bundle,
      Instant now) {
    Optional<X509Certificate> outdatedAnchor =
        chain.stream().flatMap(link -> issuer(link, bundle).stream()).findFirst();
    if (outdatedAnchor.isPresent()) {
      return TlsIdentity.refused(
          AUTHORITY, files.authority(), notValid(outdatedAnchor.get(), now), null);
    }
    X509Certificate last = chain.getLast();
    String problem =
        issuer(last, presented)
            .filter(issuer -> !isValid(issuer, now))
            .map(issuer -> notValid(issuer, now))
            .orElse(
                ("was not signed by the authority in %s: its issuer is %s. Append intermediate"
                        + " certificates to the certificate file, or add the issuer to the"
                        + " authority file")
                    .formatted(files.authority(), last.getIssuerX500Principal()));
    return TlsIdentity.refused(CERTIFICATE, files.certificate(), problem, null);
  }

  /** Artery opens a connection in each direction, so even {@code status} is a TLS server too. */
  private static void requireBothUsages(X509Certificate own, TlsSettings files) {
    List<String> usages;
    try {
      usages = own.getExtendedKeyUsage();
    } catch (CertificateParsingException malformed) {
      throw TlsIdentity.refused(
          CERTIFICATE, files.certificate(), "has a malformed extended key usage", malformed);
    }
    if (usages == null || usages.contains(ANY_USAGE)) {
      return;
    }
    List<String> missing =
        Stream.of(SERVER_AUTH, CLIENT_AUTH)
            .filter(usage -> !usages.contains(usage))
            .map(usage -> usage.equals(SERVER_AUTH) ? "serverAuth" : "clientAuth")
            .toList();
    if (!missing.isEmpty()) {
      throw TlsIdentity.refused(
          CERTIFICATE,
          files.certificate(),
          "lacks the extended key usage "
              + String.join(" and ", missing)
              + ": nodes and commands both open and accept connections, so have it issued with"
              + " extendedKeyUsage = serverAuth, clientAuth",
          null);
    }
  }

  private static List<X509Certificate> withIssuers(
      X509Certificate own, List<X509Certificate> candidates) {
    List<X509Certificate> chain = new ArrayList<>();
    Optional<X509Certificate> next = Optional.of(own);
    while (next.isPresent() && !chain.contains(next.get())) {
      chain.add(next.get());
      next = issuer(next.get(), candidates);
    }
    return List.copyOf(chain);
  }

  /** A renewed authority keeps its name and key, so several may match: the longest-lived wins. */
  private static Optional<X509Certificate> issuer(
      X509Certificate certificate, List<X509Certificate> candidates) {
    return candidates.stream().filter(each -> hasSigned(each, certificate)).max(BY_EXPIRY);
  }

  private static boolean hasSigned(X509Certificate issuer, X509Certificate certificate) {
    try {
      certificate.verify(issuer.getPublicKey());
      return certificate.getIssuerX500Principal().equals(issuer.getSubjectX500Principal());
    } catch (GeneralSecurityException otherKey) {
      return false;
    }
  }

  private static List<X509Certificate> validOf(List<X509Certificate> certificates, Instant now) {
    return certificates.stream().filter(each -> isValid(each, now)).toList();
  }

  private static boolean isValid(X509Certificate certificate, Instant now) {
    return !now.isBefore(certificate.getNotBefore().toInstant())
        && !now.isAfter(expiry(certificate));
  }

  private static String notValid(X509Certificate certificate, Instant now) {
    return "holds a certificate for %s that %s"
        .formatted(
            certificate.getSubjectX500Principal(),
            now.isAfter(expiry(certificate))
                ? "expired at " + expiry(certificate) + ": renew it"
                : "is not valid before "
                    + certificate.getNotBefore().toInstant()
                    + ": check this machine's clock");
  }
}
