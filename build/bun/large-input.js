/**
 * Tunes the runtime for one pass over a large CIB file. Such a command exits before it benefits from garbage collection
 * or from the optimising compiler (half the CPU time of `crm_simulate` at 1,000 resources).
 */
import { statSync } from 'node:fs';
import { basename } from 'node:path';
import { consumeSettings, restartWith } from './restart.js';

const COMMANDS = new Set(['crm_simulate', 'crm_mon', 'crm_verify', 'crm_resource']);
const CRM_GET = /^m?crm (?:-o \w+ )?get /;
/** The break-even size: a restart takes 4 ms. */
const LARGE_INPUT_BYTES = 256 * 1024;
const SETTINGS = {
  BUN_JSC_useDFGJIT: '0',
  // Start the baseline compiler earlier than for short commands.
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

function tuneRuntime() {
  const { env, argv } = process;
  const words = argv.slice(2);
  const name = basename(env.METRONOME_ARGV0 ?? process.argv0);
  const isOnePass = COMMANDS.has(name) || COMMANDS.has(words[0] ?? '') || CRM_GET.test([name, ...words].join(' '));
  if (!isOnePass || consumeSettings(SETTINGS)) return;
  const files = [env.CIB_file, ...words.map((word) => word.replace(/^(?:--xml-file=|-x(?=.))/, ''))];
  if (files.some((file) => sizeOf(file) >= LARGE_INPUT_BYTES)) restartWith(SETTINGS, process.execPath, ...words);
}

tuneRuntime();
