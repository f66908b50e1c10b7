/** The value of a parameter, attribute or option, as the cluster reads it. */
import type { Element } from '../xml/element.js';

/** One place that gives a name a value. */
export interface Definition {
  /** The name as it is stored, which may be an option's other name. */
  readonly name: string;
  readonly value: string;
  /** The nvpair that holds the value, or the `op` that has it as an XML attribute. */
  readonly pair: Element;
  /** The child of `set`: `pair` itself, or a reference to it. */
  readonly entry: Element;
  readonly set: Element;
  /** Undefined if the definition applies at all times and on all nodes. */
  readonly rule: Element | undefined;
  /** It is stored in the object itself: not in a template, container or defaults, and not behind an `id-ref`. */
  readonly isOwn: boolean;
}

interface Defined {
  /** The definitions that can take effect, in order of precedence. Only the last can lack a rule. */
  readonly definitions: readonly Definition[];
}

export type Setting =
  | (Defined & { readonly kind: 'unset' })
  | (Defined & { readonly kind: 'fixed'; readonly value: string })
  /** `otherwise` is the value while no rule applies. */
  | (Defined & { readonly kind: 'conditional'; readonly otherwise: string | undefined });

/** @param all the definitions of one name, in order of precedence */
export function settingOf(all: readonly Definition[]): Setting {
  const plain = all.findIndex(({ rule }) => !rule);
  const definitions = plain < 0 ? all : all.slice(0, plain + 1);
  const value = all[plain]?.value;
  if (definitions.length === 0) return { kind: 'unset', definitions };
  if (value !== undefined && definitions.every((each) => each.value === value))
    return { kind: 'fixed', value, definitions };
  return { kind: 'conditional', otherwise: value, definitions };
}

/** The value while no rule applies. */
export const usualValue = (setting: Setting): string | undefined =>
  setting.definitions.find(({ rule }) => !rule)?.value;

/** Every value that the setting can have at some time or on some node. Undefined stands for "unset". */
const possibleValues = (setting: Setting): (string | undefined)[] => [
  ...new Set([...setting.definitions.map(({ value }) => value), usualValue(setting)]),
];

type Test = (value: string | undefined) => boolean;

/** Whether the test holds at some time or on some node. Use it for guards and warnings. */
export const mayBe = (setting: Setting, test: Test): boolean => possibleValues(setting).some(test);
