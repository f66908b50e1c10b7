import { addTo } from '../../../cib/order/lists.js';
import { Element } from '../../../cib/xml/element.js';
import { ACL_GROUP, ACL_TARGET, type ObjectKind, ROLE, USER } from '../../../lib/editing/objects.js';
import { type Expectation, free, fromSources, oneOf } from '../../grammar/expectation.js';
import type { Reader } from '../../grammar/reader.js';
import { expandShortcut, isShortcut, SHORTCUT_NAMES, shortcutOf } from '../acl_shortcut.js';
import type { ObjectSyntax, ParseContext } from '../kind.js';
import { readDescription, readName } from '../option.js';
import { INITIAL_ID } from '../patterns.js';
import { description, type PrintOptions, pair, quoted } from '../text.js';

const RIGHTS = ['read', 'write', 'deny'];
const RIGHT: Expectation = oneOf('<right>', RIGHTS);
/** Maps a permission's XML attributes to crm keywords, in output order. */
const PERMISSION_WORDS: Readonly<Record<string, string>> = {
  xpath: 'xpath',
  reference: 'ref',
  attribute: 'attr',
  'object-type': 'type',
};
const PERMISSION_NAMES: Readonly<Record<string, string>> = {
  xpath: 'xpath',
  ref: 'reference',
  reference: 'reference',
  tag: 'object-type',
  type: 'object-type',
  attr: 'attribute',
  attribute: 'attribute',
};
const OLD_SPECS = ['xpath', 'ref', 'tag', 'attribute'];
const SPEC: Expectation = {
  title: '<target>:<value>',
  complete: () => [
    ...['xpath:', 'ref:', 'type:', 'attr:'].map((text) => ({ text, open: true })),
    ...SHORTCUT_NAMES.map((text) => ({ text })),
  ],
};

/** `word:value`, or an XPath's shortcut if it has one. */
function writeTarget(word: string, value: string, { paint }: PrintOptions): string {
  if (word !== 'xpath') return `${paint.keyword(word)}:${paint.value(value)}`;
  const shortcut = shortcutOf(value);
  if (!shortcut) return `${paint.keyword(word)}:${paint.value(quoted(value))}`;
  const values = shortcut.values.map((part) => paint.value(part)).join(':');
  return values ? `${paint.keyword(shortcut.name)}:${values}` : paint.keyword(shortcut.name);
}

function writeChild(child: Element, printOptions: PrintOptions): string[] {
  const { paint } = printOptions;
  switch (child.name) {
    case 'read':
    case 'write':
    case 'deny': {
      const specs = OLD_SPECS.filter((name) => child.get(name));
      const words = specs.map((name) => writeTarget(name, child.get(name) as string, printOptions));
      return [[paint.keyword(child.name), ...words].join(' ')];
    }
    case 'role_ref':
      return [`${paint.keyword('role')}:${paint.value(child.get('id') ?? '')}`];
    case 'role':
      return [paint.value(child.get('id') ?? '')];
    case 'acl_permission': {
      const words = [paint.keyword(child.get('kind') ?? '')];
      const descriptionField = child.get('description');
      if (descriptionField) words.push(pair('description', descriptionField, paint));
      for (const [name, word] of Object.entries(PERMISSION_WORDS)) {
        const value = child.get(name);
        if (value !== undefined) words.push(writeTarget(word, value, printOptions));
      }
      return [words.join(' ')];
    }
    default:
      return [];
  }
}

const write = (keyword: string, element: Element, printOptions: PrintOptions): string[] => [
  `${printOptions.paint.keyword(keyword)} ${printOptions.paint.id(element.get('id') ?? '')}`,
  ...description(element, printOptions.paint),
  ...[...element.elements()].flatMap((child) => writeChild(child, printOptions)),
];

/** The target specifiers that may follow `previous`. */
function specsAllowedAfter(specs: readonly string[], previous: string): string[] {
  const excluded =
    previous === 'xpath' ? ['xpath', 'ref', 'tag'] : previous === 'attribute' ? specs : [previous, 'xpath'];
  return specs.filter((spec) => !excluded.includes(spec));
}

function readRight(reader: Reader): string {
  reader.beginClause(reader.at);
  return reader.need(/read|write|deny/i, 'Expected read, write or deny', RIGHT)[0].toLowerCase();
}

function readOldRule(reader: Reader): Element {
  const rule = new Element(readRight(reader));
  let specs: readonly string[] = OLD_SPECS;
  for (;;) {
    reader.expect(SPEC);
    if (!reader.next) return rule;
    const [name, value] = splitTarget(reader.next, reader);
    if (value === undefined || !specs.includes(name)) return rule;
    reader.any(SPEC);
    rule.set(name, value);
    if (name === 'attribute') return rule;
    specs = specsAllowedAfter(specs, name);
  }
}

function splitTarget(word: string, reader: Reader): [name: string, value: string | undefined] {
  const colon = word.indexOf(':');
  const [name, value] = colon < 0 ? [word, undefined] : [word.slice(0, colon), word.slice(colon + 1)];
  if (!isShortcut(name)) return [name, value];
  const xpath = expandShortcut(name, value);
  if (xpath === undefined) return reader.fail(`Missing argument to ACL shortcut ${name}`);
  return ['xpath', xpath];
}

/** One permission of crm syntax may name several targets: each becomes an element. */
function readPermissions(reader: Reader): Element[] {
  const kind = readRight(reader);
  const permission = new Element('acl_permission', { kind });
  const id = reader.take(INITIAL_ID, free('<id>:'));
  if (id) permission.set('id', (id[1] ?? id[2]) as string);
  reader.inOneLine(() => readDescription(reader, permission));
  const targets = new Map<string, string[]>();
  for (;;) {
    reader.expect(SPEC);
    const word = reader.next?.split(':', 1)[0] ?? '';
    if (!reader.next || (!Object.hasOwn(PERMISSION_NAMES, word) && !isShortcut(word))) break;
    const [name, value] = splitTarget(reader.next, reader);
    if (value === undefined || value === '') reader.fail('Expected <type>:<spec>');
    reader.any(SPEC);
    addTo(targets, PERMISSION_NAMES[name] as string, value);
  }
  if (targets.has('attribute') && !targets.has('object-type')) {
    reader.fail('attribute is only valid in combination with tag/object-type');
  }
  if (targets.size === 0) reader.fail(`Expected a target after ${kind}, such as xpath:<path> or ref:<id>`);
  const permissions = ['xpath', 'reference', 'object-type']
    .flatMap((name) => targets.get(name)?.map((value) => permission.clone().set(name, value)) ?? [])
    .flatMap((element) => {
      const attributes = element.has('object-type') ? targets.get('attribute') : undefined;
      return attributes?.map((attribute) => element.clone().set('attribute', attribute)) ?? element;
    });
  for (const extra of permissions.slice(1)) extra.unset('id');
  return permissions;
}

export const ROLE_SYNTAX: ObjectSyntax = {
  kind: ROLE,
  keywords: RIGHTS,
  minArguments: 2,
  write: (element, printOptions) => write('role', element, printOptions),
  read(reader, context: ParseContext) {
    const role = new Element('acl_role', { id: readName(reader) });
    if (context.vocabulary.newAcls) readDescription(reader, role);
    while (!reader.done) {
      for (const rule of context.vocabulary.newAcls ? readPermissions(reader) : [readOldRule(reader)])
        role.append(rule);
    }
    reader.expect(RIGHT);
    return role;
  },
};

export const USER_SYNTAX: ObjectSyntax = {
  kind: USER,
  minArguments: 2,
  write: (element, printOptions) => write('user', element, printOptions),
  read(reader) {
    const user = new Element('acl_user', { id: readName(reader) });
    const role = fromSources('role:<role>', (sources) => sources.ids('role').map((id) => `role:${id}`));
    while (!reader.done) {
      const reference = reader.take(/role:(.+)/i, role);
      if (reference) reader.beginClause();
      user.append(reference ? new Element('role_ref', { id: reference[1] as string }) : readOldRule(reader));
    }
    reader.expect(role);
    reader.expect(RIGHT);
    return user;
  },
};

const subjectSyntax = (kind: ObjectKind): ObjectSyntax => ({
  kind,
  minArguments: 1,
  write: (element, printOptions) => write(kind.name, element, printOptions),
  read(reader) {
    const target = new Element(kind.name, { id: readName(reader) });
    const role = fromSources('<role>', (sources) => sources.ids('role'));
    while (!reader.done) {
      reader.beginClause(reader.at);
      target.append(new Element('role', { id: readName(reader, role) }));
    }
    reader.expect(role);
    return target;
  },
});

export const ACL_TARGET_SYNTAX = subjectSyntax(ACL_TARGET);
export const ACL_GROUP_SYNTAX = subjectSyntax(ACL_GROUP);
