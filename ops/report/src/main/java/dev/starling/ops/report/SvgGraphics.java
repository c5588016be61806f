package dev.starling.ops.report;

import de.erichseifert.vectorgraphics2d.VectorGraphics2D;
import java.awt.BasicStroke;
import java.awt.Shape;
import java.awt.geom.AffineTransform;
import java.awt.geom.Point2D;

/**
 * Draws shapes and upright text in plain colours into an {@link SvgDocument}. The superclass keeps
 * the state and reduces the other calls to these. Its own SVG writer takes seconds for a report,
 * because it prints every digit of each glyph's coordinates into a DOM. Not thread-safe.
 */
final class SvgGraphics extends VectorGraphics2D {
  private final SvgDocument document;

  SvgGraphics(SvgDocument document) {
    this.document = document;
  }

  @Override
  public void fill(Shape shape) {
    document.fill(onPage(shape), getColor(), onPage(getClip()));
  }

  @Override
  public void draw(Shape shape) {
    boolean keepsWidth = (getTransform().getType() & ~AffineTransform.TYPE_TRANSLATION) == 0;
    if (keepsWidth && getStroke() instanceof BasicStroke stroke) {
      document.stroke(onPage(shape), getColor(), stroke, onPage(getClip()));
    } else {
      fill(getStroke().createStrokedShape(shape));
    }
  }

  @Override
  public void drawString(String text, float x, float y) {
    document.text(
        text, getTransform().transform(new Point2D.Float(x, y), null), getFont(), getColor());
  }

  /** Returns null for null. */
  private Shape onPage(Shape shape) {
    return getTransform().createTransformedShape(shape);
  }
}
