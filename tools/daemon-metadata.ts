import { PACEMAKER_VERSION, PRODUCT_BUILD } from '../cib/document/product.js';
import { DAEMON_OPTIONS } from '../cib/options/daemons.js';
import type { Option, OptionList } from '../cib/options/option.js';
import { Element, Text } from '../cib/xml/element.js';
import { serialize } from '../cib/xml/serialize.js';
import { PRODUCT } from '../lib/command/version.js';
import { writeAll } from '../lib/os/stdio.js';

/**
 * `pacemaker-controld metadata` and similar commands print a daemon's cluster options as OCF metadata. pcs and crmsh
 * use them; `crm_attribute --list-options` is the newer interface.
 */

const UNAVAILABLE = 69;
const ANSWERS: Readonly<Record<string, string>> = {
  // crmsh reads the third word.
  version: `CRM Version: ${PACEMAKER_VERSION} (${PRODUCT_BUILD})\n`,
  '--version': PRODUCT.text,
};

/**
 * Print a daemon's metadata or version without starting it.
 * @returns the exit status
 */
export function printDaemonInfo(name: string, args: readonly string[]): number {
  const answer = args[0] === 'metadata' ? daemonMetadata(name) : ANSWERS[args[0] ?? ''];
  if (answer !== undefined) {
    writeAll(1, answer);
    return 0;
  }
  writeAll(2, `${name}: this daemon is not available; '${name} metadata' lists its options\n`);
  return UNAVAILABLE;
}

/** @returns undefined for an unknown daemon */
export function daemonMetadata(name: string): string | undefined {
  const list = DAEMON_OPTIONS[name]?.();
  return list && serialize(agentXml(list), { pretty: true, text: true });
}

function agentXml({ agent, long, short, options }: OptionList): Element {
  const parameters = new Element('parameters');
  for (const option of options) {
    parameters.append(parameterXml(option, option.short, option.long));
    if (option.alias !== undefined) {
      const alias = { ...option, name: option.alias, deprecated: true };
      parameters.append(parameterXml(alias, `Deprecated alias for ${option.name}`, undefined, option.name));
    }
  }
  return new Element('resource-agent', { name: agent, version: PACEMAKER_VERSION }, [
    new Element('version', {}, [new Text('1.1')]),
    description('longdesc', long),
    description('shortdesc', short),
    parameters,
  ]);
}

/** The legacy format has no fields for deprecated or advanced options, so the description carries markers. */
function parameterXml(option: Option, short: string, long: string | undefined, replacedWith?: string): Element {
  const marks = [
    ...(option.deprecated ? ['*** Deprecated ***'] : []),
    ...(replacedWith === undefined ? [] : [`*** Replaced with ${replacedWith} ***`]),
    ...(option.advanced ? ['*** Advanced Use Only ***'] : []),
  ];
  // In these cases the short description has only the markers, and the long one has the text.
  const brief = marks.length > 0 && (long === undefined || option.values) ? [] : [short];
  const allowed = option.values ? `  Allowed values: ${option.values.join(', ')}` : '';
  const content = new Element('content', { type: TYPES[option.type] ?? option.type });
  if (option.default !== undefined) content.set('default', option.default);
  for (const value of option.values ?? []) content.append(new Element('option', { value }));
  return new Element('parameter', { name: option.name }, [
    description('longdesc', (long ?? short) + allowed),
    description('shortdesc', [...marks, ...brief].join(' ')),
    content,
  ]);
}

/** The type names of the legacy format. */
const TYPES: Readonly<Partial<Record<Option['type'], string>>> = {
  duration: 'time',
  timeout: 'time',
  nonnegative_integer: 'integer',
  score: 'integer',
  version: 'string',
};

const description = (name: string, text: string): Element => new Element(name, { lang: 'en' }, [new Text(text)]);
