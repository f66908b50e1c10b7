import { moveIds } from '../../cib/references/relocation.js';
import { unescaped } from '../grammar/variables.js';

const withPair = (set: string, at: number): string[] => [set, `${set}/nvpair[@name='%${at}']`];

/** Short names for common XPaths in ACL roles. Each has one XPath for each number of values (`%0`, `%1`). */
const SHORTCUTS: Readonly<Record<string, readonly string[]>> = {
  meta: withPair("//primitive[@id='%0']/meta_attributes", 1),
  params: withPair("//primitive[@id='%0']/instance_attributes", 1),
  utilization: ["//primitive[@id='%0']/utilization"],
  location: [`//rsc_location[@id='${moveIds('%0').constraint}' and @rsc='%0']`],
  property: withPair('//crm_config/cluster_property_set', 0),
  nodeattr: withPair('//nodes/node/instance_attributes', 0),
  nodeutil: ['//nodes/node/utilization', "//nodes/node[@uname='%0']/utilization"],
  node: ['//nodes/node', "//nodes/node[@uname='%0']"],
  status: ['/cib/status'],
  cib: ['/cib'],
};

export const SHORTCUT_NAMES: readonly string[] = Object.keys(SHORTCUTS);

const PLACEHOLDER = /%(\d)/g;

const valueCount = (template: string): number => new Set(template.match(PLACEHOLDER)).size;

export const isShortcut = (name: string): boolean => Object.hasOwn(SHORTCUTS, name);

/** The XPath; undefined if a value is empty, or there are too few or too many. */
export function expandShortcut(name: string, value: string | undefined): string | undefined {
  // The value of a variable must not extend the XPath.
  if (value !== undefined && unescaped(value) !== value) return undefined;
  const values = value?.split(':') ?? [];
  const template = SHORTCUTS[name]?.find((each) => valueCount(each) === values.length);
  return values.includes('') ? undefined : template?.replace(PLACEHOLDER, (_, at) => values[at] as string);
}

export function shortcutOf(xpath: string): { readonly name: string; readonly values: readonly string[] } | undefined {
  for (const [name, templates] of Object.entries(SHORTCUTS)) {
    for (const template of templates) {
      const match = patternOf(template).exec(xpath);
      if (match) return { name, values: match.slice(1, valueCount(template) + 1) };
    }
  }
  return undefined;
}

function patternOf(template: string): RegExp {
  const escaped = template.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');
  return new RegExp(`^${escaped.replace(PLACEHOLDER, '([a-zA-Z_][a-zA-Z0-9_.-]*)')}$`);
}
