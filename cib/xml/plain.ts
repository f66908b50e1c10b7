import { Element } from './element.js';
import { ownName } from './own-strings.js';

/** A lone carriage return counts as a line break, and is left to the full parser. */
const SPACE = '(?:[ \\t\\n]|\\r\\n)';
const NAME = '([A-Za-z_][A-Za-z0-9_.-]*)';
/** An attribute value in printable ASCII. */
const VALUE = (quote: string) => `${quote}([^${quote}<\\u0000-\\u001f\\u007f-\\uffff]*)${quote}`;

/** The beginning of a tag: whether it is an end tag, and the name. */
const TAG = new RegExp(`${SPACE}*<(/?)${NAME}`, 'y');
const ATTRIBUTE = new RegExp(`${SPACE}+${NAME}=(?:${VALUE('"')}|${VALUE("'")})`, 'y');
/** The end of a tag: whether the element is empty. */
const END = new RegExp(`${SPACE}*(/?)>`, 'y');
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

  constructor(private readonly text: string) {
    this.newline = text.indexOf('\n');
  }

  document(maxDepth: number, maxChildren: number): Element | undefined {
    let parent: Element | undefined;
    let depth = 0;
    for (;;) {
      const tag = this.match(TAG);
      if (!tag) return undefined;
      const name = tag[2] as string;
      if (tag[1] === '/') {
        const end = this.match(END);
        if (!parent || parent.name !== name || end?.[1] !== '') return undefined;
        depth--;
        if (!parent.parent) return this.match(REST) ? parent : undefined;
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
      const isOpen = this.text.charCodeAt(this.at - 2) !== SLASH;
      if (isOpen) {
        parent = element;
        depth++;
      } else if (!parent) {
        return this.match(REST) ? element : undefined;
      }
    }
  }

  /** Parses the rest of a tag if it has a cached shape. */
  private parseCachedShape(name: string): Element | undefined {
    const shapes = knownShapes.get(name);
    if (!shapes) return undefined;
    for (let i = 0; i < shapes.length; i++) {
      const shape = shapes[i] as Shape;
      const found = this.match(shape.pattern);
      if (!found) continue;
      if (i > 0) shapes.unshift(...shapes.splice(i, 1));
      const flat = shape.flat.slice();
      const plain = !found[0].includes('&');
      for (let at = 1; at < flat.length; at += 2) {
        const value = found[(at + 1) / 2] as string;
        const decoded = plain ? value : expandEntities(value);
        if (decoded === undefined) {
          // Make all further matches fail.
          this.at = this.text.length;
          return undefined;
        }
        flat[at] = decoded;
      }
      return new Element(shape.name, flat);
    }
    return undefined;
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
    if (!this.match(END)) return undefined;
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
