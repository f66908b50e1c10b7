/** How a standby's settings and rules differ from its primary's. */
import type { Inspection } from '../server/inspect.js';

/** A change of the parameters reaches the nodes, and their inspections, at different times. */
const SPREAD_MS = 15_000;

/** A primary of the previous release publishes only its settings. */
export interface Digests {
  readonly settings?: Inspection['settings'] | undefined;
  readonly rules?: Inspection['access'] | undefined;
  /** Of the resource's parameters with which the server was inspected. */
  readonly parameters?: string | undefined;
}

export class Comparison {
  settings: readonly string[] = [];
  hasOtherRules = false;
  private mismatch: { readonly key: string; readonly since: number } | undefined;

  /** Keeps the last result while a change of the parameters spreads. A rule can also give the nodes different ones. */
  update(own: Digests, primary: Digests, now: number): void {
    const { settings = own.settings, rules, parameters = own.parameters } = primary;
    const key = `${own.parameters} ${parameters}`;
    if (parameters === own.parameters) this.mismatch = undefined;
    else if (this.mismatch?.key !== key) this.mismatch = { key, since: now };
    if (this.mismatch && now < this.mismatch.since + SPREAD_MS) return;
    const names = Object.keys({ ...own.settings, ...settings });
    this.settings = names.filter((name) => own.settings?.[name] !== settings?.[name]).sort();
    this.hasOtherRules = (rules ?? own.rules) !== own.rules;
  }
}
