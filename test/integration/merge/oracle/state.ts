import type { Element } from '../../../../cib/xml/element.js';
import { parseXml } from '../../../../cib/xml/parse.js';
import type { Command } from '../run/command.js';
import { edits, type Facts, factsOf } from './facts.js';

/** A CIB at one moment. */
export class State {
  private parsed: Element | undefined;
  private read: Facts | undefined;

  constructor(readonly xml: string) {}

  get cib(): Element {
    return (this.parsed ??= parseXml(this.xml));
  }

  get configuration(): Element {
    return this.cib.child('configuration') as Element;
  }

  get facts(): Facts {
    return (this.read ??= factsOf(this.cib));
  }

  get schema(): string {
    return this.cib.get('validate-with') as string;
  }

  means(other: State): boolean {
    return this.schema === other.schema && edits(this.facts, other.facts).length === 0;
  }
}

/** A command that had an effect on its own side. */
export interface Step {
  readonly command: Command;
  readonly before: State;
  readonly after: State;
}

/** The versions that take part in a merge, all in one schema. */
export interface Versions {
  readonly base: State;
  readonly mine: State;
  readonly theirs: State;
  readonly result: State;
}

/** A broken promise. */
export interface Violation {
  readonly property: string;
  readonly detail: string;
}

export const violations = (property: string, details: readonly string[]): Violation[] =>
  details.length === 0 ? [] : [{ property, detail: details.join('\n') }];
