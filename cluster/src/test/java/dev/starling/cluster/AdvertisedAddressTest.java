package dev.starling.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AdvertisedAddressTest {
  @ParameterizedTest
  @CsvSource({
    "gateway, , gateway:25520, gateway:7000",
    "gateway:25520, , gateway:25520, gateway:7000",
    "gateway:443, , gateway:443, gateway:444",
    "[fd00::1]:443, 53, [fd00::1]:443, [fd00::1]:53"
  })
  void shouldDeriveThePublicPorts(String text, Integer dataPort, String control, String data) {
    AdvertisedAddress address =
        AdvertisedAddress.parse(text, Optional.ofNullable(dataPort), 25_520, 7000);
    assertThat(address.control()).hasToString(control);
    assertThat(address.data()).hasToString(data);
  }

  @ParameterizedTest
  @ValueSource(strings = {"203.0.113.7/24", "a,b", "user@gateway:30000", "my gateway", "a|mtu=64"})
  void shouldRefuseTextThatIsNoHost(String text) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> AdvertisedAddress.parse(text, Optional.empty(), 1, 2))
        .withMessageContaining("--advertise must be a host name or an IP address");
  }

  @Test
  void shouldRefuseAnAddressThatNobodyCanConnectTo() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> AdvertisedAddress.parse("0.0.0.0", Optional.empty(), 1, 2))
        .withMessageContaining("not 0.0.0.0");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> AdvertisedAddress.parse("gateway", Optional.empty(), 0, 0))
        .withMessageContaining("fixed --port");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> AdvertisedAddress.parse("gateway:65535", Optional.empty(), 1, 2))
        .withMessageContaining("--advertise-data-port");
  }
}
