package dev.starling.ops.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.HexFormat;
import java.util.SplittableRandom;
import javax.imageio.ImageIO;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PngEncoderTest {
  @ParameterizedTest(name = "{0} by {1}, seed {2}")
  @CsvSource({"1, 1, 1", "2, 7, 2", "301, 200, 3"})
  void shouldKeepEveryPixel(int width, int height, long seed) throws IOException {
    int[] pixels =
        new SplittableRandom(seed)
            .ints((long) width * height)
            .map(rgb -> rgb | 0xFF000000)
            .toArray();
    BufferedImage image = new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB);
    image.setRGB(0, 0, width, height, pixels, 0, width);

    byte[] png = PngEncoder.encode(image);

    BufferedImage read = ImageIO.read(new ByteArrayInputStream(png));
    assertThat(read.getRGB(0, 0, width, height, null, 0, width)).isEqualTo(pixels);
    assertThat(png)
        .as("IEND with its checksum, which ImageIO ignores")
        .endsWith(HexFormat.of().parseHex("0000000049454e44ae426082"));
  }
}
