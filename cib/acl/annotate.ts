import { CibError } from '../result/error.js';
import type { Element } from '../xml/element.js';
import { escapeAttribute } from '../xml/serialize.js';
import { needsAcl, unpackAcl } from './acl.js';
import { Marks } from './marks.js';

export type Level = 'writable' | 'readable' | 'denied';
export type Rendering = 'color' | 'text' | 'namespace';

const NAMESPACE = 'http://clusterlabs.org/ns/pacemaker/access/';
const PREFIX = 'pcmk-access-';
const COLOR: Record<Level, string> = { writable: '\u001b[32m', readable: '\u001b[34m', denied: '\u001b[31m' };
const RESET = '\u001b[0m';
const BANNER: Record<Level, string> = {
  writable: 'vvv---[ WRITABLE ]---vvv',
  readable: 'vvv---[ READABLE ]---vvv',
  denied: 'vvv---[ ~DENIED~ ]---vvv',
};

/**
 * Render a CIB with the user's access to each element, shown by colours, banner lines or namespaces.
 * @throws CibError `EINVAL` for an invalid user name, `already` for a user who is exempt from ACLs
 */
export function renderAccess(
  root: Element,
  user: string,
  rendering: Rendering,
  groups: readonly string[] = [],
): string {
  if (/[<>&]/.test(user)) throw new CibError('EINVAL');
  if (!needsAcl(user)) throw new CibError('already');
  const marks = new Marks(root, unpackAcl(root, user, groups));
  const level = (element: Element): Level => {
    if (!marks.may(element, 'read')) return 'denied';
    return marks.may(element, 'write') ? 'writable' : 'readable';
  };
  const notation = rendering === 'text' ? AS_TEXT : AS_NAMESPACE;
  const body = rendering === 'color' ? colored(root, level) : annotated(root, level, notation);
  return `<!-- ACLs as evaluated for user ${user} -->\n${body}`;
}

type LevelOf = (element: Element) => Level;

const attributes = (element: Element): string =>
  [...element.attributes()].map(([name, value]) => ` ${name}="${escapeAttribute(value)}"`).join('');

/** Pads comments with spaces and an empty line as Pacemaker does, because scripts parse this output. */
const comment = (indent: string, text: string): string => `${indent}  <!-- ${text} -->\n\n`;

/** Each tag starts with its colour, which is reset at the end of the element. */
function colored(element: Element, levelOf: LevelOf, depth = 0): string {
  const indent = '  '.repeat(depth);
  const color = COLOR[levelOf(element)];
  const open = `${indent}${color}<${element.name}${attributes(element)}`;
  if (element.children.length === 0) return `${open}/>${RESET}\n`;
  const inside = element.children.map((child) => {
    if (child.kind === 'element') return colored(child, levelOf, depth + 1);
    return child.kind === 'comment' ? comment(indent, child.text) : '';
  });
  return `${open}>\n${inside.join('')}${indent}${color}</${element.name}>${RESET}\n`;
}

/** How a change of access level is shown: by a line before the element, or a prefix on its name. */
interface Notation {
  before(level: Level, indent: string): string;
  name(level: Level, name: string): string;
  /** Extra attributes of the root element. */
  readonly root: string;
}

const AS_TEXT: Notation = {
  before: (level, indent) => `${indent === '' ? '' : `${indent}\n`}${indent}${BANNER[level]}\n`,
  name: (_, name) => name,
  root: '',
};

const AS_NAMESPACE: Notation = {
  before: () => '',
  name: (level, name) => `${PREFIX}${level}:${name}`,
  root: (['writable', 'readable', 'denied'] as const)
    .map((level) => ` xmlns:${PREFIX}${level}="${NAMESPACE}${level}"`)
    .join(''),
};

/** The access level is shown only where it differs from the parent's. */
function annotated(element: Element, levelOf: LevelOf, notation: Notation, depth = 0, outer?: Level): string {
  const indent = '  '.repeat(depth);
  const level = levelOf(element);
  const changed = level !== outer;
  const name = changed ? notation.name(level, element.name) : element.name;
  const open = `${changed ? notation.before(level, indent) : ''}${indent}<${name}${attributes(element)}${depth === 0 ? notation.root : ''}`;
  if (element.children.length === 0) return `${open}/>\n`;
  const inside = element.children.map((child) => {
    if (child.kind === 'element') return annotated(child, levelOf, notation, depth + 1, level);
    return child.kind === 'comment' ? comment(indent, child.text) : '';
  });
  return `${open}>\n${inside.join('')}${indent}</${name}>\n`;
}
