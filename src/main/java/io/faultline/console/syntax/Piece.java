package io.faultline.console.syntax;

import static io.faultline.console.grammar.PowerShellParser.*;

import java.util.ArrayList;
import java.util.List;
import org.antlr.v4.runtime.Token;

/// One token of a line that may not be finished yet: what completion looks at.
public record Piece(Kind kind, String text, int from, int to) {

    /// What completion has to tell apart.
    public enum Kind {
        /// The name of a cmdlet.
        COMMAND,
        WORD,
        PARAMETER,
        /// With its colon.
        PARAMETER_WITH,
        VARIABLE,
        PIPE,
        COMMA,
        OPEN,
        CLOSE,
        BLOCK,
        END,
        /// A statement begins behind it.
        NEXT,
        OTHER
    }

    public static List<Piece> of(String line) {
        List<Piece> pieces = new ArrayList<>();
        for (Token token : Lexer.tokens(line)) {
            if (token.getType() != Token.EOF) {
                pieces.add(new Piece(
                        kind(token.getType()), token.getText(), token.getStartIndex(), token.getStopIndex() + 1));
            }
        }
        return pieces;
    }

    private static Kind kind(int type) {
        return switch (type) {
            case COMMAND -> Kind.COMMAND;
            case WORD, PROPERTY, SINGLE, DOUBLE, UNTERMINATED -> Kind.WORD;
            case PARAMETER -> Kind.PARAMETER;
            case PARAMETER_WITH -> Kind.PARAMETER_WITH;
            case VARIABLE -> Kind.VARIABLE;
            case BAR -> Kind.PIPE;
            case COMMA, DIVIDER -> Kind.COMMA;
            case LPAREN, SUB, ARRAY, METHOD, STATIC -> Kind.OPEN;
            case RPAREN -> Kind.CLOSE;
            case LBRACE, HASH -> Kind.BLOCK;
            case RBRACE -> Kind.END;
            case SEPARATOR, CHAIN, ASSIGN, IN, LEAVE -> Kind.NEXT;
            default -> Kind.OTHER;
        };
    }

    /// The text without the quote that opens it.
    public String begun() {
        return text.isEmpty() || "'\"\u2018\u2019\u201C\u201D".indexOf(text.charAt(0)) < 0 ? text : text.substring(1);
    }
}
