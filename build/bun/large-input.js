/**
 * In the executable only, before anything else: a command that goes once through a large CIB ends before the
 * optimising compiler's work has paid (half of the CPU time of `crm_simulate` at 1,000 resources), and collects
 * garbage that its end would have. Small inputs, and what reads standard input or the daemon, go straight on.
 */
import { statSync } from 'node:fs';
import { basename } from 'node:path';
import { restartWith, takeBack } from './restart.js';

const COMMANDS = new Set(['crm_simulate', 'crm_mon', 'crm_verify', 'crm_resource']);
/** Bytes from which it pays: starting anew takes 4 ms. */
const LARGE = 256 * 1024;
const SETTINGS = {
  BUN_JSC_useDFGJIT: '0',
  // The plain compiler's work pays sooner than for what ends at once
  BUN_JSC_jitPolicyScale: '0.3',
  BUN_JSC_largeHeapSize: String(192 * 1024 * 1024),
};

function sizeOf(file) {
  try {
    const status = file ? statSync(file, { throwIfNoEntry: false }) : undefined;
    return status?.isFile() ? status.size : 0;
  } catch {
    return 0;
  }
}

function begin() {
  const { env, argv } = process;
  const words = argv.slice(2);
  const name = basename(env.METRONOME_ARGV0 ?? process.argv0);
  const command = COMMANDS.has(name) ? name : (words[0] ?? '');
  if (!COMMANDS.has(command) || takeBack(SETTINGS)) return;
  const files = [env.CIB_file, ...words.map((word) => word.replace(/^(?:--xml-file=|-x(?=.))/, ''))];
  if (files.some((file) => sizeOf(file) >= LARGE)) restartWith(SETTINGS, process.execPath, ...words);
}

begin();
