/** Spelling does not matter: a command gives the same answer and has the same effect on a CIB that means the same. */
import type { Outcome, Run } from './cluster.js';
import { meaningOf } from './meaning.js';
import { ADDED, respell, type Spelling } from './spellings.js';

/** These print the stored text, or the ids in it. Only their exit status and effect are compared. */
const PRINTS_STORED_TEXT =
  /^crm configure show|^pcs (?:config show|cluster cib|(?:resource|stonith|alert) (?:config|show|get_all)|\w+ (?:op )?defaults config)|^crm_resource --query-xml|^pcs .*--output-format/;

/** A message that a value comes from elsewhere, and stays or is changed there. */
const NAMES_THE_SOURCE = new RegExp(`${ADDED}-|overridden|is another name|deprecated`);

const linesOf = (text: string): string[] => text.split('\n').filter((line) => line.trim() !== '');
const without = (lines: readonly string[], others: readonly string[]): string[] =>
  lines.filter((line) => !others.includes(line));

const differences = (what: string, plain: readonly string[], spelt: readonly string[]): string[] => [
  ...without(plain, spelt).map((line) => `${what} - ${line}`),
  ...without(spelt, plain).map((line) => `${what} + ${line}`),
];

/** crm_resource and crm_attribute name the ids of the set and pair that they write. */
const withoutIds = (text: string): string => text.replace(/\b(id|set)=\S+ ?/g, '');

export class SpellingLaw {
  private readonly spelt = new Map<Spelling, string>();
  private readonly meanings = new Map<string, Promise<string[]>>();

  constructor(
    private readonly cib: string,
    private readonly run: Run,
  ) {}

  cibIn(spelling: Spelling): string {
    if (!this.spelt.has(spelling)) this.spelt.set(spelling, respell(this.cib, spelling));
    return this.spelt.get(spelling) as string;
  }

  /** How a line's outcome in a spelling differs from the plain one, unless the command says why. */
  async violations(line: string, plain: Outcome, spelling: Spelling): Promise<string[]> {
    const start = this.cibIn(spelling);
    const spelt = await this.run(line, start);
    const said = (outcome: Outcome): string[] => linesOf(withoutIds(outcome.stdout + outcome.stderr));
    const explanations = without(linesOf(spelt.stderr), linesOf(plain.stderr)).filter((each) =>
      NAMES_THE_SOURCE.test(each),
    );
    const answer = [
      ...(plain.code === spelt.code ? [] : [`exit status ${plain.code}, but ${spelt.code}`]),
      ...(PRINTS_STORED_TEXT.test(line) ? [] : differences('output', said(plain), said(spelt))),
    ].filter((each) => !NAMES_THE_SOURCE.test(each));
    const isUnchanged = plain.cib === this.cib && spelt.cib === start;
    const effect = isUnchanged
      ? []
      : differences('effect', await this.meaning(plain.cib), await this.meaning(spelt.cib));
    return explanations.some((each) => !each.includes('deprecated')) ? [] : [...answer, ...effect];
  }

  private meaning(cib: string): Promise<string[]> {
    if (this.meanings.size > 20) this.meanings.clear();
    if (!this.meanings.has(cib)) this.meanings.set(cib, meaningOf(cib));
    return this.meanings.get(cib) as Promise<string[]>;
  }
}
