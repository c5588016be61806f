package dev.starling.data.preprocessing;

import dev.starling.data.BinaryText;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * An open-addressing hash table that numbers distinct categories from 0 in order of first
 * occurrence. Lookups take a character range and allocate no string. Used by one thread while it
 * grows.
 */
public final class CategoryIndex {
  private static final int NOWHERE = -1;

  private final int maxSize;
  private final List<String> categories = new ArrayList<>();
  private int[] slots = new int[64];
  private long[] counts = new long[16];
  private long[] lines = new long[16];
  private boolean overflowed;

  /**
   * @param maxSize maximum number of categories; further ones only set the overflow flag
   */
  public CategoryIndex(int maxSize) {
    this.maxSize = maxSize;
    Arrays.fill(slots, NOWHERE);
  }

  public static CategoryIndex of(List<String> categories) {
    CategoryIndex table = new CategoryIndex(categories.size());
    categories.forEach(category -> table.add(category.toCharArray(), 0, category.length(), 0));
    return table;
  }

  /** Counts an occurrence of a category in {@code line}. */
  public void add(char[] text, int from, int to, long line) {
    add(text, from, to, line, 1);
  }

  private void add(char[] text, int from, int to, long line, long occurrences) {
    int slot = slotOf(text, from, to);
    int index = slots[slot];
    if (index == NOWHERE) {
      if (categories.size() == maxSize) {
        overflowed = true;
        return;
      }
      index = categories.size();
      slots[slot] = index;
      categories.add(new String(text, from, to - from));
      grow(index);
      lines[index] = line;
    }
    counts[index] += occurrences;
  }

  /** Returns the index of a category, or −1 if it is absent. */
  public int find(char[] text, int from, int to) {
    return slots[slotOf(text, from, to)];
  }

  /**
   * Writes the one-hot encoding of a category to {@link #size} features, starting at index {@code
   * at}. An unknown category is encoded as all zeros.
   */
  public void encodeOneHot(char[] text, int from, int to, double[] features, int at) {
    Arrays.fill(features, at, at + size(), 0);
    int index = find(text, from, to);
    if (index >= 0) {
      features[at + index] = 1;
    }
  }

  /** Returns whether there were more distinct categories than the maximum. */
  public boolean hasOverflowed() {
    return overflowed;
  }

  /** Records that an occurrence was not counted. */
  public void markOverflowed() {
    overflowed = true;
  }

  public int maxSize() {
    return maxSize;
  }

  public int size() {
    return categories.size();
  }

  public String category(int index) {
    return categories.get(index);
  }

  public List<String> categories() {
    return categories;
  }

  /** Returns the number of occurrences of a category. */
  public long count(int index) {
    return counts[index];
  }

  /** Returns the line of a category's first occurrence. */
  public long line(int index) {
    return lines[index];
  }

  private void grow(int index) {
    if (index == counts.length) {
      counts = Arrays.copyOf(counts, 2 * index);
      lines = Arrays.copyOf(lines, 2 * index);
    }
    if (2 * categories.size() > slots.length) {
      slots = new int[2 * slots.length];
      Arrays.fill(slots, NOWHERE);
      for (int i = 0; i < categories.size(); i++) {
        char[] category = categories.get(i).toCharArray();
        slots[slotOf(category, 0, category.length)] = i;
      }
    }
  }

  private int slotOf(char[] text, int from, int to) {
    int hash = 0;
    for (int i = from; i < to; i++) {
      hash = 31 * hash + text[i];
    }
    int slot = (hash ^ (hash >>> 15)) & (slots.length - 1);
    while (slots[slot] != NOWHERE && !matches(categories.get(slots[slot]), text, from, to)) {
      slot = (slot + 1) & (slots.length - 1);
    }
    return slot;
  }

  private static boolean matches(String category, char[] text, int from, int to) {
    if (category.length() != to - from) {
      return false;
    }
    for (int i = 0; i < category.length(); i++) {
      if (category.charAt(i) != text[from + i]) {
        return false;
      }
    }
    return true;
  }

  public void write(DataOutput out) throws IOException {
    out.writeBoolean(overflowed);
    out.writeInt(size());
    for (int index = 0; index < size(); index++) {
      BinaryText.write(out, category(index));
      out.writeLong(lines[index]);
      out.writeLong(counts[index]);
    }
  }

  /** Adds the statistics of later rows, as {@link #write} has written them. */
  public void merge(DataInputStream in) throws IOException {
    overflowed |= in.readBoolean();
    for (int left = in.readInt(); left > 0; left--) {
      char[] category = BinaryText.read(in).toCharArray();
      add(category, 0, category.length, in.readLong(), in.readLong());
    }
  }
}
