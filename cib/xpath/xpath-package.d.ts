/**
 * What we use of the `xpath` package. Its own declarations are in terms of the browser's DOM, which
 * they would add to the globals of the whole program.
 */

/** A node of the syntax tree. Its class tells which of the interfaces below it has. */
export type Syntax = object;

export interface BinarySyntax {
  readonly lhs: Syntax;
  readonly rhs: Syntax;
}

export interface StepSyntax {
  /** An index of `Step.STEPNAMES`. */
  readonly axis: number;
  /** Its string form is the test as it is written. */
  readonly nodeTest: object;
  readonly predicates: readonly Syntax[];
}

/** A location path, a filter, or a filter followed by a path. Literals and calls are filters. */
export interface PathSyntax {
  readonly filter?: Syntax;
  readonly filterPredicates?: readonly Syntax[];
  readonly locationPath?: { readonly absolute: boolean; readonly steps: readonly StepSyntax[] };
}

export interface CallSyntax {
  /** The value that the tokenizer gave for the name. */
  readonly functionName: unknown;
  readonly arguments: readonly Syntax[];
}

interface Parser {
  /** The types and values of the tokens. */
  tokenize(expression: string): [types: readonly number[], values: readonly unknown[]];
  parse(expression: string): { readonly expression: Syntax };
}

/** The names of the parser's token types. */
export type TokenType =
  | `DOUBLE${'DOT' | 'COLON' | 'SLASH'}`
  | `${'LESS' | 'GREATER'}THAN${'' | 'OREQUAL'}`
  | `${'LEFT' | 'RIGHT'}${'PARENTHESIS' | 'BRACKET'}`
  | ('EQUALS' | 'NOTEQUAL' | 'AND' | 'OR' | 'MOD' | 'DIV' | 'MULTIPLYOPERATOR' | 'PLUS' | 'MINUS' | 'BAR')
  | ('SLASH' | 'COMMA' | 'AT' | 'DOT' | 'DOLLAR' | 'LITERAL' | 'NUMBER' | 'FUNCTIONNAME' | 'AXISNAME' | 'QNAME')
  | ('ASTERISKNAMETEST' | 'NCNAMECOLONASTERISK' | 'NODETYPE' | 'PROCESSINGINSTRUCTIONWITHLITERAL');

type BinaryClass = `${
  | ('Or' | 'And' | 'Bar' | 'Equals' | 'NotEqual' | 'Plus' | 'Minus' | 'Multiply' | 'Div' | 'Mod')
  | `${'Less' | 'Greater'}Than${'' | 'OrEqual'}`}Operation`;

declare const xpath: Record<BinaryClass, new () => BinarySyntax> & {
  XPathParser: (new () => Parser) & Record<TokenType, number>;
  Step: { STEPNAMES: Record<number, string> };
  PathExpr: new () => PathSyntax;
  FunctionCall: new () => CallSyntax;
  UnaryMinusOperation: new () => { readonly rhs: Syntax };
  XString: new () => { readonly str: string };
  XNumber: new () => { readonly num: number };
};
// biome-ignore lint/style/noDefaultExport: it is how a CommonJS package appears to import
export default xpath;
