/*
 * The PowerShell-shaped language. PowerShell reads a word by what stands before it: behind the name of a command a bare
 * word is an argument, elsewhere it is an operator, a number or a command itself. Lexer.java knows that, and makes the
 * tokens; this is what they may stand for.
 */
grammar PowerShell;

tokens {
    COMMAND, WORD, PARAMETER, PARAMETER_WITH, SINGLE, DOUBLE, VARIABLE, SPLAT, NUMBER, TYPE, KEY,
    BAR, COMMA, DIVIDER, SEPARATOR, ASSIGN, LPAREN, SUB, ARRAY, HASH, LBRACE, LBRACKET, RPAREN, RBRACE, RBRACKET, PROPERTY, METHOD,
    RANGE, FORMAT, TIMES, PLUS, MINUS, COMPARE, BITS, LOGICAL, NOT, STEP,
    IF, ELSEIF, ELSE, FOREACH, IN, FOR, WHILE, DO, UNTIL, TRY, CATCH, FINALLY, LEAVE, SWITCH, FUNCTION, PARAM, STATIC,
    CONSTANT, ATTRIBUTE, PHASE, CALL, LABEL, MEMBER, DOT, REDIRECT, TO, TRAP, UNTERMINATED, OTHER,
    CHAIN, COALESCE, QUESTION, COLON
}

script
    : SEPARATOR* (PARAM LPAREN declarations RPAREN SEPARATOR*)? ((PHASE block SEPARATOR*)+ | statements) EOF
    ;

statements
    : SEPARATOR* ((compound | simple SEPARATOR) SEPARATOR*)* simple?
    ;

statement
    : compound
    | simple
    ;

compound
    : IF LPAREN run RPAREN block (ELSEIF LPAREN run RPAREN block)* (ELSE block)?    # choice
    | FOREACH LPAREN VARIABLE IN pipeline RPAREN block                                        # loop
    | FOR LPAREN first=simple? SEPARATOR run? SEPARATOR next=simple? RPAREN block        # count
    | WHILE LPAREN run RPAREN block                                                      # repeat
    | DO block SEPARATOR? (WHILE | UNTIL) LPAREN run RPAREN                              # repeatAfter
    | TRY block rescue* (FINALLY block)?                                                      # attempt
    | SWITCH PARAMETER* LPAREN pipeline RPAREN LBRACE (unary block)* RBRACE                   # choose
    | TRAP type=(TYPE | CONSTANT)? block                                                      # handler
    | LABEL compound                                                                          # labelled
    | FUNCTION WORD (LPAREN declarations RPAREN)? code                                          # define
    ;

rescue
    : CATCH ((TYPE | CONSTANT) COMMA?)* block
    ;

code
    : LBRACE SEPARATOR* (PARAM LPAREN declarations RPAREN SEPARATOR*)? ((PHASE block SEPARATOR*)+ | statements) RBRACE
    ;

declarations
    : (declaration (DIVIDER declaration)*)?
    ;

declaration
    : (ATTRIBUTE | TYPE)* VARIABLE (ASSIGN expression)?
    ;

simple
    : LEAVE pipeline?                   # leave
    | run                               # go
    ;

run
    : pipeline (ASSIGN statement | (CHAIN pipeline)+)?
    ;

block
    : LBRACE statements RBRACE
    ;

pipeline
    : link (BAR link)*
    ;

link
    : (command | expression) REDIRECT* (TO value)?
    ;

command
    : (COMMAND | CALL value) element*
    ;

element
    : PARAMETER_WITH argument           # bound
    | PARAMETER                         # flag
    | SPLAT                             # splat
    | argument                          # positional
    ;

argument
    : value (COMMA value)*
    ;

expression
    : list                              # plain
    | expression RANGE expression       # binary
    | expression FORMAT expression      # binary
    | expression TIMES expression       # binary
    | expression (PLUS | MINUS) expression # binary
    | expression COALESCE expression    # binary
    | expression COMPARE expression     # binary
    | expression BITS expression        # binary
    | expression LOGICAL expression     # binary
    | <assoc=right> expression QUESTION expression COLON expression # ternary
    ;

list
    : unary (COMMA unary)*
    | COMMA unary
    ;

unary
    : (NOT | MINUS | PLUS | COMPARE | STEP | TYPE) unary
    | value STEP?
    ;

value
    : atom access*
    ;

atom
    : WORD                              # word
    | NUMBER                            # number
    | SINGLE                            # literal
    | DOUBLE                            # expandable
    | VARIABLE                          # variable
    | LPAREN simple RPAREN              # inner
    | SUB statements RPAREN             # sub
    | ARRAY statements RPAREN           # array
    | HASH SEPARATOR* (entry (SEPARATOR+ entry)* SEPARATOR*)? RBRACE # hash
    | STATIC arguments RPAREN           # static
    | CONSTANT                          # constant
    | code                              # braces
    ;

access
    : PROPERTY                                          # property
    | MEMBER code                                       # each
    | DOT (VARIABLE | SINGLE | DOUBLE | LPAREN simple RPAREN)  # named
    | METHOD arguments RPAREN                           # method
    | LBRACKET expression RBRACKET                      # index
    ;

arguments
    : (expression (DIVIDER expression)*)?
    ;

entry
    : (KEY | value) ASSIGN statement
    ;
