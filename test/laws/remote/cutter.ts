/**
 * `cutter.js N before|after COMMAND…` stands between crm and a host, and ends the connection at the Nth write: before
 * the host gets it, or before crm gets the reply. It prints `CUT` then.
 */
import { spawn } from 'node:child_process';

/** A request to our CIB manager, attribute manager or controller that is no query. */
const WRITE =
  /"operation":"(?!query|ping|noop|trial|follow|owner)(?![^\n]*"dryRun":true)|"kind":"(?:update|clear-failures|forget)"/;

const [count, when, program = '', ...args] = process.argv.slice(2);
const host = spawn(program, args, { stdio: ['pipe', 'pipe', 'inherit'] });
let left = Number(count);

function cut(): never {
  process.stderr.write('CUT\n');
  process.exit(255);
}

process.stdin.on('data', (chunk: Buffer) => {
  if (left === 0) return;
  if (WRITE.test(chunk.toString('latin1')) && --left === 0 && when === 'before') cut();
  host.stdin.write(chunk);
});
process.stdin.on('end', () => host.stdin.end());
host.stdout.on('data', (chunk: Buffer) => (left === 0 ? cut() : process.stdout.write(chunk)));
process.stdout.on('error', () => process.exit(255));
host.on('exit', () => process.exit(0));
