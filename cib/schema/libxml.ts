import { Element } from '../xml/element.js';
import { serialize } from '../xml/serialize.js';
import { findingAt, type SchemaFinding } from './finding.js';
import { relaxNg } from './rng.js';
import type { Version } from './versions.js';

/**
 * Loads libxml2's structural validator for a version, which takes about 100 ms for the WebAssembly module and the
 * grammar. The module uses top-level await, so a bundle that contains it must be an ES module.
 */
export async function loadLibxml(version: Version): Promise<(root: Element) => SchemaFinding[]> {
  const { ParseOption, RelaxNGValidator, XmlDocument, XmlLibError } = await import('libxml2-wasm');
  const grammarDocument = XmlDocument.fromString(relaxNg(version));
  const grammar = RelaxNGValidator.fromDoc(grammarDocument);
  grammarDocument.dispose();

  return (root) => {
    let document: InstanceType<typeof XmlDocument> | undefined;
    try {
      document = XmlDocument.fromString(documentText(root), { option: ParseOption.XML_PARSE_HUGE });
      grammar.validate(document);
      return [];
    } catch (error) {
      if (!(error instanceof XmlLibError)) throw error;
      return locateFindings(root, error.details);
    } finally {
      document?.dispose();
    }
  };
}

/** Serialises the document with an empty status, whose content is unconstrained. */
function documentText(root: Element): string {
  const shell = root.cloneShallow();
  for (const child of root.children) {
    if (child.kind !== 'element' || child.name !== 'status') shell.children.push(child);
    else shell.children.push(new Element('status'));
  }
  return serialize(shell, { text: true });
}

/** Our grammar spells IDREF as NCName (see rng.ts). */
function withOriginalTypeName(message: string): string {
  return message.trimEnd().replace(/^Type NCName /, 'Type IDREF ');
}

interface Detail {
  readonly message: string;
  readonly xpath?: string;
}

/**
 * Maps libxml2's messages to elements of our tree by their node paths. A few messages have no node; each of those
 * belongs to the same element as the next message.
 */
function locateFindings(root: Element, details: readonly Detail[]): SchemaFinding[] {
  const findings: SchemaFinding[] = [];
  let element = root;
  for (const { message, xpath } of [...details].reverse()) {
    if (xpath !== undefined) element = elementAt(root, xpath);
    const text = withOriginalTypeName(message);
    findings.unshift(findingAt(element, text, offendingAttribute(text, element)));
  }
  return findings;
}

/** Follow a path such as /cib/configuration/resources/primitive[2], as far as it goes. */
function elementAt(root: Element, nodePath: string): Element {
  let at = root;
  for (const step of nodePath.split('/').slice(2)) {
    const [, name, position = '1'] = /^([^[]+)(?:\[(\d+)\])?$/.exec(step) ?? [];
    let remaining = Number(position);
    for (const child of at.elements(name)) {
      if (--remaining > 0) continue;
      at = child;
      break;
    }
    if (remaining > 0) return at;
  }
  return at;
}

/** The attribute a message names, or whose value it quotes. */
function offendingAttribute(message: string, element: Element): string | undefined {
  const named = /^(?:Invalid attribute|IDREF attribute|Expecting attribute) (\S+)/.exec(message)?.[1];
  if (named !== undefined) return named;
  if (/^ID .* redefined$/.test(message)) return 'id';
  const quoted = /^Type \S+ doesn't allow value '(.*)'$/.exec(message)?.[1];
  if (quoted === undefined) return undefined;
  const candidates = [...element.attributes()].filter(([, value]) => value === quoted);
  return candidates.length === 1 ? candidates[0]?.[0] : undefined;
}
