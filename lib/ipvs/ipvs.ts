import { CibError } from '../../cib/result/error.js';
import { endText, type ProgramEnd, startProgram } from '../os/processes/program.js';
import { readCommand, writeCommand } from './commands.js';
import type { Engine } from './engine.js';
import { changeTable, serverKey, type Table, type TableChange } from './table.js';

const COMMAND_TIMEOUT_MS = 10_000;

/**
 * The IPVS engine.
 * @param program the path of the distribution's `ipvsadm`
 */
export function ipvsEngine(program: string, env: Readonly<Record<string, string | undefined>>): Engine {
  const run = async (args: readonly string[], input?: string): Promise<string> => {
    const end = await startProgram(program, args, { env, timeout: COMMAND_TIMEOUT_MS, stdout: 'data', input }).ended;
    // Check stderr too: the exit status of `ipvsadm -R` reflects only its last input line.
    if (end.kind === 'exited' && end.status === 0 && end.stderr === '') return end.stdout;
    throw new CibError('EIO', `${program} ${args.join(' ')}: ${reasonOf(end)}`);
  };
  return {
    name: 'ipvs',
    async read() {
      const lines = (await run(['-S', '-n'])).split('\n').filter(Boolean);
      const table = lines.reduce<Table>((read, line) => changeTable(read, readCommand(line.trim().split(/\s+/))), []);
      return withThresholds(table, await run(['-L', '-n', '--thresholds']));
    },
    async apply(changes: readonly TableChange[]) {
      if (changes.length === 0) return;
      await run(['-R'], changes.map((change) => `${writeCommand(change).join(' ')}\n`).join(''));
    },
    warnings: () => [],
  };
}

/** Add the thresholds, which `ipvsadm -S` omits, from a listing of the same servers in the same order. */
function withThresholds(table: Table, listing: string): Table {
  const rows = [...listing.matchAll(/^ +-> (\S+) +(\d+) +(\d+)/gm)];
  return table.map((service) => ({
    ...service,
    servers: service.servers.map((server) => {
      const [, name, upper, lower] = rows.shift() ?? [];
      return name === serverKey(server) ? { ...server, upper: Number(upper), lower: Number(lower) } : server;
    }),
  }));
}

const reasonOf = (end: ProgramEnd): string => (end.kind === 'exited' && end.stderr.trim()) || endText(end);
