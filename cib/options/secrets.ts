/** Detects and masks secrets, for terminal output, logs, reports and snapshots. */
import type { Element, Node } from '../xml/element.js';

/** Replaces a secret in any output. */
export const HIDDEN = '******';

/** Replaces a digest of parameters that a user sees masked, from which a password could be guessed. */
export const WITHHELD_DIGEST = 'withheld';

/** The placeholder in the CIB for a value that `cibsecret` stores. */
export const SECRET = 'lrm://';

/**
 * The result of an action whose secret is not stored. "Invalid parameter" bans the resource from this node, and makes
 * a probe count as "not running".
 */
export const SECRETS_FAILURE = { status: 'done', exit: 2, reason: 'Unable to load CIB secrets' } as const;

/** The CIB manager has not answered, so the agent was not run. The controller has the action scheduled again. */
export const SECRETS_TIMEOUT = { status: 'error', exit: 1, reason: 'Timed out waiting for CIB secrets' } as const;

const SECRET_WORDS =
  /passw|passphrase|secret|(?:token|cookie|community|hexadecimal_kg)$|(?<![a-z])(?:pass|pwd)$|(?:api|access|auth)[_-]?key$/;
/** Node attributes whose names contain the ID of a resource, and parameters that only locate a secret. */
const HARMLESS = /(?:master|fail-count|last-failure)-(?!passw(?:or)?d$)|.*[_-](?:file|path|dir|script)$/;

const namesWith = (words: string): RegExp => new RegExp(`^passw|^(?!${HARMLESS.source}).*(?:${words})`, 'i');
const FORMER_NAMES = namesWith(SECRET_WORDS.source);

/** Names whose whole value is a secret. */
export const SECRET_NAMES = namesWith(`${SECRET_WORDS.source}|(?:routing|integration|service)[_-]?key$`);

export const namesIn = (reading?: Reading): RegExp => (reading === 'former' ? FORMER_NAMES : SECRET_NAMES);

export const secretNamesWith = (patterns: readonly RegExp[]): RegExp =>
  new RegExp([SECRET_NAMES, ...patterns].map(({ source }) => source).join('|'), 'i');

/** A secret within a longer value. */
export interface SecretPart {
  /** The name, option or URL user that precedes it. */
  readonly label: string;
  readonly start: number;
  readonly text: string;
}

const MAY_HAVE_PARTS = /[=:\s]/;
/** `name=`, `name: `, `"name":` and `--name `. After `name= `, a further assignment or option is not the value. */
const LABEL =
  /(?<![\w.-])(?:([\w.-]+)(?:[ \t]+=[ \t]*|=(?:[ \t]+(?![\s-]|[\w.-]+=[^\s=,;]))?|["']:[ \t]*|:[ \t]+)|(--[\w-]+)[ \t]+(?!-))/g;
/** A URL's password may contain `/`, unless it reads as a port and a path. */
const CREDENTIALS =
  /(:\/\/(?!\[)[^\s/:@]*:)([^\s/]+|(?!\d+[/?,;])[^\s@]{1,256}(?:@[^\s/]*)?)(?=@)|(\bBearer +)([^\s"']+)/g;
/** Net-SNMP's options for the community and the passphrases, in parameters such as `trap_options`. */
const SNMP_OPTION = /(?<!\S)(-[cAX])[ \t]*/g;
const SNMP_PARAMETER = /(?:trap|snmp)_options$/;
/** The name under which the value of an alert's recipient is masked. */
export const RECIPIENT = 'recipient';
/** A URL under such a name is a webhook, whose path or query is often its only credential. */
const WEBHOOK_PARAMETER = /recipient$|hook/i;
const URL_PATH = /:\/\/(?:[^\s/?]*@)?([^\s/?@]+[/?])([^\s"']+)/g;
const WEB_URL = /\bhttps?:\/\/(?:([^\s/?@]*)@)?([^\s/?@"']+[/?]?)([^\s"']*)/g;
/** A generated key, unlike words with numbers, has a long run without separators, or is a UUID. A mask stands for one. */
const TOKEN = /(?=[a-z]{0,15}\d)(?=\d{0,15}[a-z])[a-z\d]{16}|[\da-f]{8}(?:-[\da-f]{4}){4}|\*{6}/i;
const CURL_USER =
  /(?<!\S)(?:-[A-Za-z]{0,8}[uU]|--(?:proxy-)?user)[ \t]*(?:"([^":]*:)([^"]+)|'([^':]*:)([^']+)|([^\s:]*:)(\S+))/g;
/** The command line of a database client, or a list of options that names a user. */
const CLIENT_OPTIONS =
  /(?<![\w.-])(?:mysql|maria|mongo|mydumper|myloader|xtrabackup|innobackupex)[\w.-]*[ \t](?:"[^"]*"|'[^']*'|[^;&|\n])*|^\s*(?=-)(?=(?:.*\s)?--?u).*/g;
/** A container publishes a port with the same option. */
const ATTACHED_PASSWORD = /(?<!\S)(-p)(?![\d.]+:[\d:]+(?:\/\w+)?(?!\S))(?=\S)/g;
/** ODBC quotes with braces. */
const QUOTED = /"((?:\\.|[^"\\])*)"|'([^']*)'|\{((?:\}\}|[^}]){1,256})\}(?=;|$)/y;
/** The extent of an unquoted secret, by the character before its label. */
const EXTENTS: Readonly<Record<string, RegExp>> = {
  '': /[^;=\n]*(?=;[\w .-]{1,64}=)|(?:,,|[^\s,;&]|[;&](?![\w .-]{1,64}=))*/y,
  ',': /(?:,,|[^\s,])*/y,
  ';': /[^;\n]*/y,
  '?': /[^\s&]*/y,
  '&': /[^\s&]*/y,
  '"': /[^"\n]*/y,
  "'": /[^'\n]*/y,
};
const WORD = /(?:\\.|[^\s,;&]|[,;&](?![\w.-]+=))*/y;
/**
 * A value that is a single assignment was probably one quoted word, so the spaces in it belong to the secret. A name in
 * capitals begins a command line instead.
 */
const SINGLE_ASSIGNMENT = /^([a-z][\w.-]*)=([^\s=,;&"'{][^\s=,;&]*(?: +[^\s=,;&-][^\s=,;&]*)+)$/;
/**
 * In a message, these look like labels: `/etc/htpasswd: No such file`, `secrets.yml: Permission denied`, and MySQL's
 * `(using password: YES)`.
 */
const FALSE_LABEL =
  /(?:(?<=\/)[\w.-]+|[\w.-]+\.(?:ya?ml|json|toml|ini|conf|cfg|xml|env|txt))["']?: [A-Za-z/]+ (?:[a-z]+\b|\*{6})|[\w.-]+: (?:YES|NO)(?=[)\s]|$)/y;

function matchAt(pattern: RegExp, text: string, at: number): RegExpExecArray | null {
  pattern.lastIndex = at;
  return pattern.exec(text);
}

function labelledParts(
  value: string,
  labels: RegExp,
  isSecret: (label: string, index: number) => boolean,
): SecretPart[] {
  const parts: SecretPart[] = [];
  let end = 0;
  for (const { 0: head, 1: name, 2: option = '', index } of value.matchAll(labels)) {
    const label = name ?? option;
    const start = index + head.length;
    if (index < end || !isSecret(label, index)) continue;
    const quoted = matchAt(QUOTED, value, start);
    const separator = value.endsWith('; ', index) ? ';' : value.charAt(index - 1);
    const extent = (!label.startsWith('-') && EXTENTS[separator]) || WORD;
    const text = quoted?.[1] ?? quoted?.[2] ?? quoted?.[3] ?? matchAt(extent, value, start)?.[0] ?? '';
    if (text !== '') parts.push({ label, start: quoted ? start + 1 : start, text });
    end = start + text.length;
  }
  return parts;
}

/** The secrets that only their place reveals: the path of a webhook, and `-pPASSWORD`. */
function unnamedParts(name: string, value: string): SecretPart[] {
  const paths = WEBHOOK_PARAMETER.test(name) ? [...value.matchAll(URL_PATH)] : [];
  const commands = value.includes('-p') ? [...value.matchAll(CLIENT_OPTIONS)] : [];
  const isOfClient = (_: string, at: number): boolean =>
    commands.some(({ 0: command, index }) => index <= at && at < index + command.length);
  return [
    ...paths.map(({ 0: url, 1: label = '', 2: text = '', index }) => ({
      label,
      start: index + url.length - text.length,
      text,
    })),
    ...(commands.length > 0 ? labelledParts(value, ATTACHED_PASSWORD, isOfClient) : []),
  ];
}

/**
 * The tokens in any web address: its user, a segment of its path, or a value of its query.
 * @param named the secrets that have a name. A webhook with one of those does not have its whole path as the credential.
 */
function urlParts(value: string, named: readonly SecretPart[]): SecretPart[] {
  return [...value.matchAll(WEB_URL)].flatMap(({ 0: url, 1: user = '', 2: label = '', 3: path = '', index }) => {
    const start = index + url.length - path.length;
    const isCredential =
      /hook/i.test(label) && !named.some((part) => part.start >= start && part.start < index + url.length);
    const inPath = isCredential
      ? [...path.matchAll(/.+/g)]
      : [...path.matchAll(/[^/?&=#]+/g)].filter(([text]) => TOKEN.test(text));
    const isUserToken = !user.includes(':') && TOKEN.test(user);
    return [
      ...(isUserToken ? [{ label: '://', start: start - label.length - user.length - 1, text: user }] : []),
      ...inPath.map(({ 0: text, index: at }) => ({ label, start: start + at, text })),
    ];
  });
}

/** The password of `curl -u`. */
function curlParts(name: string, value: string): SecretPart[] {
  const from = /curl/i.test(name) ? 0 : value.search(/\bcurl\s/);
  return [...(from < 0 ? [] : value.matchAll(CURL_USER))].flatMap((match) => {
    const [label = '', text = ''] = match.slice(1).filter(Boolean);
    return match.index < from ? [] : { label, start: match.index + match[0].length - text.length, text };
  });
}

/**
 * Where secrets are looked for. Every replica of the CIB must find the same ones in a value, so a further kind needs a
 * new protocol version. Those of protocol 6 use the `former` reading.
 */
export type Reading = 'value' | 'message' | 'former';

/** The secrets in a URL, connection string, option list or command line, in order. */
export function secretParts(name: string, value: string, reading: Reading = 'value'): SecretPart[] {
  if (!MAY_HAVE_PARTS.test(value)) return [];
  const isMessage = reading === 'message';
  const names = namesIn(reading);
  const [, label = '', rest] = (!isMessage && SINGLE_ASSIGNMENT.exec(value)) || [];
  if (rest !== undefined && names.test(label)) return [{ label, start: label.length + 1, text: rest }];
  const credentials = [...value.matchAll(CREDENTIALS)].map((match) => {
    const [label = '', text = ''] = match.slice(1).filter(Boolean);
    return { label, start: match.index + label.length, text };
  });
  const named = labelledParts(
    value,
    LABEL,
    (label, index) => names.test(label) && !(isMessage && matchAt(FALSE_LABEL, value, index)),
  );
  const found = [
    ...named,
    ...(SNMP_PARAMETER.test(name) ? labelledParts(value, SNMP_OPTION, () => true) : []),
    ...credentials,
    ...unnamedParts(name, value),
    ...(reading === 'former' ? [] : [...urlParts(value, named), ...curlParts(name, value)]),
  ];
  const parts: SecretPart[] = [];
  for (const part of found.sort((a, b) => a.start - b.start)) {
    const last = parts.at(-1);
    if (!last || endOf(last) <= part.start) parts.push(part);
    else parts[parts.length - 1] = { ...last, text: value.slice(last.start, Math.max(endOf(last), endOf(part))) };
  }
  return parts;
}

const endOf = ({ start, text }: SecretPart): number => start + text.length;

export function replaceSecretParts(
  name: string,
  value: string,
  replace: (part: SecretPart) => string,
  reading?: Reading,
): string {
  let result = '';
  let end = 0;
  for (const part of secretParts(name, value, reading)) {
    result += value.slice(end, part.start) + replace(part);
    end = endOf(part);
  }
  return result + value.slice(end);
}

/**
 * Finds the mask within a secret part, because text that a user adds next to the mask may be parsed as the same part.
 */
export const MASK = /(?<!\*)\*{6}(?!\*)/;

export const hasMaskedPart = (name: string, value: string): boolean =>
  value.includes(HIDDEN) && secretParts(name, value).some(({ text }) => MASK.test(text));

/** Asterisks with at most one other character, as a slip in an editor leaves of the mask. */
const isEditedMask = (text: string): boolean => text.length > 3 && !MASK.test(text) && /^\**[^*]?\**$/.test(text);

export const hasEditedMask = (name: string, value: string): boolean =>
  value.includes('**') && secretsOf(name, value, SECRET_NAMES).some(({ text }) => isEditedMask(text));

/** Whether the value would make a mask, edited or not, a password or a part of one. */
export const hasMask = (name: string, value: string): boolean =>
  hasMaskedPart(name, value) || hasEditedMask(name, value) || (isWholeSecret(name, SECRET_NAMES) && MASK.test(value));

export const editedMaskProblem = (name: string): string =>
  `${name}: the mask ${HIDDEN} was edited; leave it as it is, or type the whole password`;

export const withMaskedParts = (name: string, value: string, reading?: Reading): string =>
  replaceSecretParts(name, value, () => HIDDEN, reading);

const isWholeSecret = (name: string, secret: RegExp): boolean => name !== '' && secret.test(name);

/** @param secret the names whose whole value is masked; undefined turns masking off */
export function maskedValue(name: string, value: string, secret: RegExp | undefined, reading?: Reading): string {
  if (!secret) return value;
  return isWholeSecret(name, secret) ? HIDDEN : withMaskedParts(name, value, reading);
}

/** The secrets that `maskedValue` would replace, so that they can be found in other text. */
export function secretsOf(name: string, value: string, secret: RegExp): SecretPart[] {
  const parts = isWholeSecret(name, secret) ? [{ label: name, start: 0, text: value }] : secretParts(name, value);
  // If a command follows the assignment after all, other text has only the first word.
  const firstWords =
    !isWholeSecret(name, secret) && SINGLE_ASSIGNMENT.test(value) ? secretParts(name, value, 'message') : [];
  const shorter = firstWords.filter(({ text }) => parts.every((part) => part.text !== text));
  return [...parts, ...shorter].filter(({ text }) => text !== '' && text !== HIDDEN);
}

/** The name under which an XML attribute is masked. */
export const fieldName = (element: Element, attribute: string): string =>
  attribute !== 'value' ? '' : element.name === RECIPIENT ? RECIPIENT : (element.get('name') ?? '');

export const maskedAttribute = (
  element: Element,
  attribute: string,
  value: string,
  secret: RegExp | undefined,
): string => maskedValue(fieldName(element, attribute), value, secret);

/** An XML attribute or comment. */
export interface Field {
  readonly element: Element;
  readonly attribute: string;
  /** For the value of a name-value pair, its name, and for that of a recipient `RECIPIENT`; otherwise empty. */
  readonly name: string;
  readonly value: string;
  set(value: string): void;
}

/** The fields of a tree that satisfy the predicate. */
export function fieldsOf(
  root: Element,
  predicate: (name: string, value: string) => boolean,
  found: Field[] = [],
): Field[] {
  for (let at = 0; at < root.flat.length; at += 2) {
    const attribute = root.flat[at] as string;
    const value = root.flat[at + 1] as string;
    const name = fieldName(root, attribute);
    if (attribute !== 'id' && predicate(name, value))
      found.push({ element: root, attribute, name, value, set: (text) => void root.set(attribute, text) });
  }
  for (const child of root.children) {
    if (child.kind === 'element') fieldsOf(child, predicate, found);
    else if (child.kind === 'comment' && predicate('', child.text)) {
      const set = (text: string) => {
        child.text = text;
      };
      found.push({ element: root, attribute: 'comment', name: '', value: child.text, set });
    }
  }
  return found;
}

export const secretFields = (root: Element, secret: RegExp | undefined): Field[] =>
  secret ? fieldsOf(root, (name, value) => maskedValue(name, value, secret) !== value) : [];

export function maskedCopy<Kind extends Node>(node: Kind, secret: RegExp | undefined, reading?: Reading): Kind {
  const copy = node.clone();
  if (copy.kind !== 'element') copy.text = maskedValue('', copy.text, secret, reading);
  else for (const { name, value, set } of secretFields(copy, secret)) set(maskedValue(name, value, secret, reading));
  return copy as Kind;
}
