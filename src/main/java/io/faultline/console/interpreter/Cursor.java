package io.faultline.console.interpreter;

import io.faultline.console.syntax.Piece;
import io.faultline.console.syntax.Piece.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/// Where somebody is in a text: the command under the caret, the pieces of it before, and the piece that is begun.
///
/// @param text   as far as the caret
/// @param before pieces of this command, the begun one left out; of what was closed in brackets only the last bracket
/// @param begun  empty text when a blank was typed
/// @param from   where what comes through the pipe begins
/// @param pipe   where it ends, -1 when there is no pipe
record Cursor(String text, List<Piece> before, Piece begun, int from, int pipe) {

    static Cursor at(String line, int caret) {
        String text = line.substring(0, Math.clamp(caret, 0, line.length()));
        List<Piece> pieces = new ArrayList<>(Piece.of(text));
        Piece begun = new Piece(Kind.WORD, "", text.length(), text.length());
        if (!pieces.isEmpty() && pieces.getLast().to() == text.length() && isBegun(pieces.getLast())) {
            begun = pieces.removeLast();
        }
        Deque<Place> open = new ArrayDeque<>();
        Place place = new Place(List.of(), 0, 0, -1);
        for (Piece piece : pieces) {
            switch (piece.kind()) {
                case OPEN, BLOCK -> {
                    open.push(place);
                    place = place.statement(piece.to());
                }
                case CLOSE, END -> place = (open.isEmpty() ? place : open.pop()).with(piece);
                case NEXT ->
                    place = (open.isEmpty() ? new Place(List.of(), 0, 0, -1) : open.peek()).statement(piece.to());
                case PIPE -> place = new Place(List.of(), place.begins(), place.begins(), piece.from());
                case COMMAND -> place = (place.command().isEmpty() ? place : place.statement(piece.from())).with(piece);
                case WORD, PARAMETER, PARAMETER_WITH, VARIABLE, COMMA, OTHER -> place = place.with(piece);
            }
        }
        List<Piece> before = begun.kind() == Kind.COMMAND ? List.of() : place.command();
        return new Cursor(text, before, begun, place.from(), place.pipe());
    }

    /// Somewhere in a text.
    ///
    /// @param begins where its statement begins
    private record Place(List<Piece> command, int begins, int from, int pipe) {
        Place with(Piece piece) {
            List<Piece> more = new ArrayList<>(command);
            more.add(piece);
            return new Place(more, begins, from, pipe);
        }

        /// A new one, for which `$_` is the same.
        Place statement(int at) {
            return new Place(List.of(), at, from, pipe);
        }
    }

    private static boolean isBegun(Piece piece) {
        return switch (piece.kind()) {
            case COMMAND, WORD, PARAMETER, VARIABLE -> true;
            case PARAMETER_WITH, PIPE, COMMA, OPEN, CLOSE, BLOCK, END, NEXT, OTHER -> false;
        };
    }

    /// `.Name` right behind what it belongs to.
    boolean isMember() {
        return begun.text().startsWith(".")
                && !before.isEmpty()
                && before.getLast().to() == begun.from()
                && (before.getLast().kind() == Kind.CLOSE || before.getLast().kind() == Kind.VARIABLE);
    }

    /// Right behind a bracket.
    boolean isClosed() {
        return begun.text().isEmpty()
                && before.getLast().to() == begun.from()
                && (before.getLast().kind() == Kind.CLOSE || before.getLast().kind() == Kind.END);
    }

    /// What stands in the last parentheses, before the pipe for `$_`, or what was assigned to another variable.
    String owner() {
        if (before.getLast().kind() == Kind.VARIABLE) {
            String name = before.getLast().text();
            return name.equals("$_") || name.equalsIgnoreCase("$PSItem") ? upstream() : assignedTo(name);
        }
        int depth = 0;
        for (int i = begun.from() - 1; i >= 0; i--) {
            depth += text.charAt(i) == ')' ? 1 : text.charAt(i) == '(' ? -1 : 0;
            if (depth == 0) {
                return text.substring(i + 1, begun.from() - 1);
            }
        }
        return "";
    }

    /// Returns the right side of the last finished assignment to a variable; empty if there is none.
    private String assignedTo(String variable) {
        List<Piece> pieces = Piece.of(text);
        String source = "";
        int start = -1;
        int depth = 0;
        for (int i = 1; i < pieces.size(); i++) {
            Piece piece = pieces.get(i);
            if (piece.text().equals("=") && pieces.get(i - 1).text().equalsIgnoreCase(variable)) {
                start = piece.to();
                depth = 0;
            } else if (piece.kind() == Kind.OPEN || piece.kind() == Kind.BLOCK) {
                depth++;
            } else if (piece.kind() == Kind.CLOSE || piece.kind() == Kind.END) {
                depth--;
            }
            if (start >= 0 && start <= piece.from() && (depth < 0 || (depth == 0 && piece.kind() == Kind.NEXT))) {
                source = text.substring(start, piece.from()).strip();
                start = -1;
            }
        }
        return source;
    }

    String upstream() {
        return pipe < 0 ? "" : text.substring(from, pipe);
    }
}
