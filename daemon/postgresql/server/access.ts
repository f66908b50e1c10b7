/** The agent's lines in pg_hba.conf: those for replication, and the resource's parameter `pg_hba`. */
import { readIfPresent } from '../../../lib/os/fs/read.js';
import { writeDurably } from '../../../lib/os/fs/write.js';
import { ROLE } from './names.js';
import type { Query } from './session.js';

const REPLICATION_RULES = ['replication', 'postgres']
  .map((database) => `host ${database} ${ROLE} all scram-sha-256 # added by ocf:metronome:PostgreSQL\n`)
  .join('');
const NAMES_ROLE = new RegExp(`^[^#\\n]*\\b${ROLE}\\b`, 'm');

const BEGIN = '# Begin of the parameter pg_hba of ocf:metronome:PostgreSQL: edits here are lost';
const END = '# End of the parameter pg_hba';
const FOR_AGENT = '# for the agent';
const BLOCK = new RegExp(`^${BEGIN}\\n[^]*?^${END}\\n`, 'm');
const RULE = /(?:"[^"\n]*"?|[^";\n])+/g;

const ERRORS = 'SELECT line_number AS line, error FROM pg_hba_file_rules WHERE error IS NOT NULL';

/** The first matching rule counts, so the agent's own access precedes any rule that could match its session. */
function blockOf(parameter: string, user: string): string {
  const rules = (parameter.match(RULE) ?? []).map((rule) => rule.trim()).filter((rule) => /^[^#]/.test(rule));
  const own = rules.every((rule) => rule.startsWith('host')) ? [] : [`local postgres "${user}" peer ${FOR_AGENT}`];
  return rules.length > 0 ? [BEGIN, ...own, ...rules, END, ''].join('\n') : '';
}

/** Lets the other nodes log in, unless the file has rules for their role, and puts the block after those. */
function withBlock(text: string, block: string): string {
  const lines = text.replace(BLOCK, '').split(/(?<=(?<!\\)\n)/);
  const after = lines.findLastIndex((line) => NAMES_ROLE.test(line)) + 1;
  const head = after > 0 ? lines.slice(0, after).join('') : REPLICATION_RULES;
  return head + (block && !head.endsWith('\n') ? '\n' : '') + block + lines.slice(after).join('');
}

export class AccessRules {
  /** Without a key, the block is tried again. */
  private rejected: { readonly key?: string; readonly error: string } | undefined;

  constructor(private readonly user: string) {}

  /**
   * @param revision of the settings, on which the validity of a rule can depend
   * @returns whether the file has changed
   */
  async apply(path: string, parameter: string, revision: unknown, query: Query): Promise<boolean> {
    const before = readIfPresent(path);
    if (before === undefined) return false;
    const put = (block: string): string => {
      const text = readIfPresent(path) ?? before;
      const wanted = withBlock(text, block);
      if (wanted !== text) writeDurably(path, wanted);
      return wanted;
    };
    const old = BLOCK.exec(before)?.[0] ?? '';
    const block = blockOf(parameter, this.user);
    const key = JSON.stringify([block, revision]);
    if (this.rejected?.key !== key) this.rejected = undefined;
    if (block === old || this.rejected) return put(old) !== before;
    // Only the server can parse the rules, and only in their file.
    let accepted = old;
    try {
      const error = await errorIn(put(block), query);
      if (error === undefined) accepted = block;
      else this.rejected = { key, error };
    } catch (error) {
      // A file that the user may not write must not hold up the reloads and slots on which replication depends.
      this.rejected = { error: (error as Error).message };
    }
    put(accepted);
    return readIfPresent(path) !== before;
  }

  warnings = (): string[] =>
    this.rejected
      ? [`the parameter pg_hba does not load, so its previous rules are in use: ${this.rejected.error}`]
      : [];
}

/** The first error in the block, without the words that it quotes, which can be a password. */
async function errorIn(text: string, query: Query): Promise<string | undefined> {
  const lines = text.split('\n');
  const first = lines.indexOf(BEGIN) + 1;
  const beforeRules = lines[first]?.endsWith(FOR_AGENT) ? first + 1 : first;
  const errors = await query<{ line: number; error: string }>(ERRORS);
  const found = errors.find(({ line }) => line > beforeRules && line <= lines.indexOf(END));
  return found && `${found.error.replace(/ *[:"].*/s, '')} in rule ${found.line - beforeRules}`;
}
