package dev.starling.cluster.admission;

import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.spec.MGF1ParameterSpec;
import javax.crypto.Cipher;
import javax.crypto.KeyGenerator;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.OAEPParameterSpec;
import javax.crypto.spec.PSource;

/**
 * Encrypts a message to an RSA key, as JWE's RSA-OAEP-256 with A256GCM does (RFC 7518): AES-GCM
 * under a new key, which travels wrapped by RSA-OAEP. A key encrypts one message, so the nonce is
 * constant. Stateless.
 */
final class HybridCipher {
  private static final String AES = "AES";
  private static final int KEY_BITS = 256;
  private static final GCMParameterSpec NONCE = new GCMParameterSpec(128, new byte[12]);
  private static final OAEPParameterSpec OAEP =
      new OAEPParameterSpec(
          "SHA-256", "MGF1", MGF1ParameterSpec.SHA256, PSource.PSpecified.DEFAULT);

  private HybridCipher() {}

  static byte[] encrypt(PublicKey recipient, byte[] plain) throws GeneralSecurityException {
    KeyGenerator generator = KeyGenerator.getInstance(AES);
    generator.init(KEY_BITS);
    SecretKey key = generator.generateKey();
    return Fields.join(
        rsa(Cipher.WRAP_MODE, recipient).wrap(key), aes(Cipher.ENCRYPT_MODE, key).doFinal(plain));
  }

  static byte[] decrypt(PrivateKey own, byte[] encrypted) throws GeneralSecurityException {
    byte[][] fields = Fields.split(encrypted, 2);
    if (fields[1].length < NONCE.getTLen() / Byte.SIZE) {
      throw Fields.malformed();
    }
    Key key = rsa(Cipher.UNWRAP_MODE, own).unwrap(fields[0], AES, Cipher.SECRET_KEY);
    return aes(Cipher.DECRYPT_MODE, key).doFinal(fields[1]);
  }

  private static Cipher rsa(int mode, Key key) throws GeneralSecurityException {
    Cipher cipher = Cipher.getInstance("RSA/ECB/OAEPPadding");
    cipher.init(mode, key, OAEP);
    return cipher;
  }

  private static Cipher aes(int mode, Key key) throws GeneralSecurityException {
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(mode, key, NONCE);
    return cipher;
  }
}
