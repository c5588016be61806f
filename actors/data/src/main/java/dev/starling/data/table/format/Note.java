package dev.starling.data.table.format;

import java.util.List;

/**
 * One line for people on how a table was read.
 *
 * @param isWarning whether the line says that the rows may be wrong, rather than how they were read
 */
public record Note(String text, boolean isWarning) {
  public static Note of(String text) {
    return new Note(text, false);
  }

  public static Note warning(String text) {
    return new Note(text, true);
  }

  public static List<String> lines(List<Note> notes) {
    return notes.stream().map(note -> (note.isWarning ? "warning: " : "") + note.text).toList();
  }

  public static List<Note> warnings(List<Note> notes) {
    return notes.stream().filter(Note::isWarning).toList();
  }
}
