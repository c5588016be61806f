package dev.starling.ops.command;

import dev.starling.check.Check;
import dev.starling.cluster.tls.CertificateAuthority;
import dev.starling.cluster.tls.CertificateRequest;
import dev.starling.cluster.tls.Role;
import dev.starling.cluster.tls.Subject;
import dev.starling.cluster.tls.TlsSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import org.agrona.concurrent.SystemEpochClock;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code starling certificate}: makes an authority, requests and certificates. */
@Command(
    name = "certificate",
    header = "Makes the keys and certificates of nodes, sites and submitters.",
    description = {
      "",
      "Each site and each submitter makes its own key and a request. The certificate"
          + " authority signs the request, which carries a name and a role. No key leaves"
          + " the machine that made it.",
      ""
    },
    synopsisSubcommandLabel = "COMMAND",
    footer = {
      "",
      "Examples:",
      "  starling certificate authority ca",
      "  starling certificate request north --name north --role site",
      "  starling certificate sign north/tls.csr --authority ca \\",
      "      --name north --role site"
    })
public final class CertificateCommand extends BaseCommand {
  private static final int MAX_DAYS = 36_500;

  static final class SubjectOptions {
    @Option(
        names = "--name",
        paramLabel = "NAME",
        required = true,
        description = "Name of the site or the submitter, as in site.conf and the audit log.")
    private String name;

    @Option(
        names = "--role",
        paramLabel = "site|submitter",
        required = true,
        description = "A site holds data and receives models; a submitter starts runs.")
    private Role role;

    Subject subject() {
      return new Subject(name, role);
    }
  }

  @Command(
      name = "authority",
      mixinStandardHelpOptions = true,
      header = "Creates a certificate authority: DIR/ca.key and DIR/ca.pem.")
  void authority(
      @Parameters(paramLabel = "DIR", description = "Directory of the new authority.")
          Path directory,
      @Option(
              names = "--days",
              paramLabel = "N",
              defaultValue = "3650",
              description = "Validity in days. Default: ${DEFAULT-VALUE}.")
          int days) {
    CertificateAuthority.create(directory, now(), validity(days));
    say(
        "wrote %s and %s; whoever has the key can admit sites, so keep it on this machine"
            .formatted(
                directory.resolve(CertificateAuthority.KEY_FILE),
                directory.resolve(TlsSettings.AUTHORITY_FILE)));
  }

  @Command(
      name = "request",
      mixinStandardHelpOptions = true,
      header = "Makes a key, DIR/tls.key, and a request to sign, DIR/tls.csr.",
      description = {"", "An existing key is kept, so the same command starts a renewal.", ""})
  void request(
      @Parameters(paramLabel = "DIR", description = "Directory of the site or the submitter.")
          Path directory,
      @Mixin SubjectOptions options) {
    CertificateRequest request = CertificateRequest.create(directory, options.subject());
    say(
        "wrote a request for %s, key fingerprint %s"
            .formatted(request.subject(), request.fingerprint()));
    say(
        "send %s to the authority, and put the %s and %s that it returns into %s"
            .formatted(
                directory.resolve(CertificateRequest.FILE),
                TlsSettings.CERTIFICATE_FILE,
                TlsSettings.AUTHORITY_FILE,
                directory));
  }

  @Command(
      name = "sign",
      mixinStandardHelpOptions = true,
      header = "Signs a request, and writes tls.pem and ca.pem beside it.",
      description = {
        "",
        "--name and --role state what the authority grants; a request for anything else is"
            + " refused. Compare the printed fingerprint with the requester's.",
        ""
      })
  void sign(
      @Parameters(
              paramLabel = "FILE",
              description = "The request. For another name, such as a.csr, the result is a.pem.")
          Path file,
      @Option(
              names = "--authority",
              paramLabel = "DIR",
              required = true,
              description = "Directory with ca.key and ca.pem.")
          Path authority,
      @Mixin SubjectOptions options,
      @Option(
              names = "--days",
              paramLabel = "N",
              defaultValue = "730",
              description = "Validity in days. Default: ${DEFAULT-VALUE}.")
          int days) {
    CertificateRequest request = CertificateRequest.read(file);
    if (!request.subject().equals(options.subject())) {
      throw new IllegalArgumentException(
          "%s asks for %s, not for %s: nothing was signed"
              .formatted(file, request.subject(), options.subject()));
    }
    Path certificate = certificateOf(file);
    Instant expiry =
        CertificateAuthority.read(authority).sign(request, certificate, now(), validity(days));
    say(
        "signed %s until %s, key fingerprint %s"
            .formatted(
                request.subject(),
                LocalDate.ofInstant(expiry, ZoneOffset.UTC),
                request.fingerprint()));
    say(
        "return %s and %s to the requester"
            .formatted(certificate, file.resolveSibling(TlsSettings.AUTHORITY_FILE)));
  }

  private static Path certificateOf(Path request) {
    String name = request.getFileName().toString().replaceFirst("\\.csr$", "") + ".pem";
    if (name.equalsIgnoreCase(TlsSettings.AUTHORITY_FILE)) {
      throw new IllegalArgumentException(
          "the certificate of " + request + " would replace the authority's: rename the request");
    }
    return request.resolveSibling(name);
  }

  private static Duration validity(int days) {
    Check.within("--days", days, 1, MAX_DAYS);
    return Duration.ofDays(days);
  }

  private static Instant now() {
    return Instant.ofEpochMilli(SystemEpochClock.INSTANCE.time());
  }
}
