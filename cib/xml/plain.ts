import { Element } from './element.js';
import { ownName } from './own-strings.js';

/** A lone carriage return counts as a line break, and is left to the full parser. */
const SPACE = '(?:[ \\t\\n]|\\r\\n)';
const NAME = '([A-Za-z_][A-Za-z0-9_.-]*)';
/** An attribute value in printable ASCII. */
const VALUE = (quote: string) => `${quote}([^${quote}<\\u0000-\\u001f\\u007f-\\uffff]*)${quote}`;

/** The beginning of a start tag or end tag. */
const TAG = new RegExp(`${SPACE}*</?${NAME}`, 'y');
const ATTRIBUTE = new RegExp(`${SPACE}+${NAME}=(?:${VALUE('"')}|${VALUE("'")})`, 'y');
const END = new RegExp(`${SPACE}*/?>`, 'y');
const REST = new RegExp(`${SPACE}*$`, 'y');

const REFERENCE = /&([a-z]*);?/g;
const ENTITY: Readonly<Record<string, string>> = {
  '&lt;': '<',
  '&gt;': '>',
  '&amp;': '&',
  '&quot;': '"',
  '&apos;': "'",
};

/**
 * Fast path for documents with only ASCII elements, attributes and white space, as nearly all CIBs and requests are.
 * Returns undefined for comments, declarations, numeric references and errors, which need the full parser.
 *
 * Most commands parse one CIB and exit, and regular expressions are fastest before the JIT has warmed up.
 */
export function parsePlain(text: string, maxDepth: number, maxChildren = Infinity): Element | undefined {
  return new Scanner(text).document(maxDepth, maxChildren);
}

/** The cached attribute layout of a tag, with one pattern that matches all attributes and the end of the tag. */
interface Shape {
  readonly name: string;
  /** The flat attributes, with empty values. */
  readonly flat: readonly string[];
  readonly pattern: RegExp;
}

const SLASH = '/'.charCodeAt(0);

/** The most recently used shape is tried first. */
const MAX_SHAPES_PER_NAME = 6;
/** Limits for caching: the attribute names and values of a tag, and the new shapes of a document. */
const MAX_SHAPE_STRINGS = 80;
const MAX_SHAPES = 400;
/** Limits the names and values of a tag, because the check for duplicates is quadratic. */
const MAX_TAG_STRINGS = 400;

/** The shape of a tag with more characters is not cached. */
const MAX_TAG_LENGTH = 4096;

/** Shapes by tag name. The cache is global, since a daemon parses the same few tags in thousands of small documents. */
const knownShapes = new Map<string, Shape[]>();

function shapeOf({ name, flat }: Element): Shape {
  const names = flat.filter((_, i) => i % 2 === 0).map(ownName);
  const attributes = names.map((name) => `${SPACE}+${name.replaceAll('.', '\\.')}=${VALUE('"')}`);
  return {
    name: ownName(name),
    flat: names.flatMap((name) => [name, '']),
    pattern: new RegExp(`${attributes.join('')}${SPACE}*/?>`, 'y'),
  };
}

class Scanner {
  private newShapes = 0;
  private at = 0;
  private line = 1;
  /** Offset of the first newline that is not counted in `line`. */
  private newline: number;
  private readonly hasReferences: boolean;
  private readonly lastOfShape = new Map<Shape, readonly string[]>();

  constructor(private readonly text: string) {
    this.newline = text.indexOf('\n');
    this.hasReferences = text.includes('&');
  }

  document(maxDepth: number, maxChildren: number): Element | undefined {
    let parent: Element | undefined;
    let depth = 0;
    for (;;) {
      const start = this.text.indexOf('<', this.at) + 1;
      if (!this.skip(TAG)) return undefined;
      const isEndTag = this.text.charCodeAt(start) === SLASH;
      const name = this.text.slice(isEndTag ? start + 1 : start, this.at);
      if (isEndTag) {
        if (!parent || parent.name !== name || !this.skip(END) || this.isEmptyTag()) return undefined;
        depth--;
        if (!parent.parent) return this.skip(REST) ? parent : undefined;
        parent = parent.parent;
        continue;
      }
      const element = this.parseCachedShape(name) ?? this.parseAttributes(name);
      if (!element || depth >= maxDepth) return undefined;
      element.line = this.currentLine();
      if (parent) {
        parent.append(element);
        if (parent.children.length > maxChildren) return undefined;
      }
      if (!this.isEmptyTag()) {
        parent = element;
        depth++;
      } else if (!parent) {
        return this.skip(REST) ? element : undefined;
      }
    }
  }

  /** Parses the rest of a tag if it has a cached shape. */
  private parseCachedShape(name: string): Element | undefined {
    const shapes = knownShapes.get(name);
    if (!shapes) return undefined;
    for (let i = 0; i < shapes.length; i++) {
      const shape = shapes[i] as Shape;
      const start = this.at;
      if (!this.skip(shape.pattern)) continue;
      if (i > 0) shapes.unshift(...shapes.splice(i, 1));
      const flat = this.attributesAt(start, shape);
      if (flat) return new Element(shape.name, flat);
      // Make all further matches fail.
      this.at = this.text.length;
      return undefined;
    }
    return undefined;
  }

  /** Reads the values of a tag that has a shape. Most repeat those of the last such tag, and share their strings. */
  private attributesAt(start: number, shape: Shape): string[] | undefined {
    const { text } = this;
    const flat = (this.lastOfShape.get(shape) ?? shape.flat).slice();
    let end = start - 1;
    for (let at = 1; at < flat.length; at += 2) {
      const from = text.indexOf('"', end + 1) + 1;
      end = text.indexOf('"', from);
      const last = flat[at] as string;
      if (this.hasReferences) {
        const value = expandEntities(text.slice(from, end));
        if (value === undefined) return undefined;
        flat[at] = value;
      } else if (last.length !== end - from || !text.startsWith(last, from)) flat[at] = text.slice(from, end);
    }
    this.lastOfShape.set(shape, flat);
    return flat;
  }

  private parseAttributes(name: string): Element | undefined {
    const element = new Element(name);
    const begin = this.at - name.length;
    for (let found = this.match(ATTRIBUTE); found; found = this.match(ATTRIBUTE)) {
      const attribute = found[1] as string;
      const decoded = expandEntities((found[2] ?? found[3]) as string);
      if (decoded === undefined || element.flat.length > MAX_TAG_STRINGS || element.has(attribute)) return undefined;
      element.flat.push(attribute, decoded);
    }
    if (!this.skip(END)) return undefined;
    if (
      element.flat.length <= MAX_SHAPE_STRINGS &&
      this.at - begin <= MAX_TAG_LENGTH &&
      this.newShapes++ < MAX_SHAPES
    ) {
      if (knownShapes.size >= MAX_SHAPES) knownShapes.clear();
      knownShapes.set(ownName(name), [
        shapeOf(element),
        ...(knownShapes.get(name) ?? []).slice(0, MAX_SHAPES_PER_NAME - 1),
      ]);
    }
    return element;
  }

  /** Whether the tag that was matched last ends with `/>`. */
  private isEmptyTag(): boolean {
    return this.text.charCodeAt(this.at - 2) === SLASH;
  }

  /** Like `match`, but allocates nothing. */
  private skip(pattern: RegExp): boolean {
    pattern.lastIndex = this.at;
    if (!pattern.test(this.text)) return false;
    this.at = pattern.lastIndex;
    return true;
  }

  private match(pattern: RegExp): RegExpExecArray | null {
    pattern.lastIndex = this.at;
    const found = pattern.exec(this.text);
    if (found) this.at = pattern.lastIndex;
    return found;
  }

  /** The line of what was matched last. */
  private currentLine(): number {
    while (this.newline >= 0 && this.newline < this.at) {
      this.line++;
      this.newline = this.text.indexOf('\n', this.newline + 1);
    }
    return this.line;
  }
}

/** Expands the predefined entities; undefined if the value has any other reference. */
function expandEntities(value: string): string | undefined {
  if (!value.includes('&')) return value;
  let known = true;
  const text = value.replace(REFERENCE, (reference) => {
    const character = ENTITY[reference];
    known &&= character !== undefined;
    return character ?? '';
  });
  return known ? text : undefined;
}
