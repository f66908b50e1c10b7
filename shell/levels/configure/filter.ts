import { spawnSync } from 'node:child_process';
import { CibError } from '../../../cib/result/error.js';
import { decodeText } from '../../../cib/xml/decode.js';
import { MAX_INPUT_BYTES, tooLarge } from '../../../lib/os/fs/read.js';
import { sequence, word } from '../../grammar/argument.js';
import { free } from '../../grammar/expectation.js';
import { command } from '../../level.js';
import { excerptOf } from './excerpt.js';
import { SELECTORS } from './selection.js';

export const FILTER = command({
  name: 'filter',
  summary: 'Filter the configuration, or a part of it, through a program',
  help: 'Pipes the output of `show` (XML after `xml`) through the program and replaces the objects with its output. A shell runs the program, so quote it if it has arguments.',
  examples: ["filter 'sed s/10s/20s/' type:primitive", 'filter ./edit.py xml'],
  effect: 'edits',
  grammar: sequence({ program: word(free('<program>')), selectors: SELECTORS }),
  skill: 'administrator',
  async run({ program, selectors }, session) {
    const excerpt = await excerptOf(session, await session.workspace(), selectors);
    const { status, stdout, error } = spawnSync('/bin/sh', ['-c', program], {
      input: excerpt.text,
      stdio: ['pipe', 'pipe', 'inherit'],
      env: session.env as NodeJS.ProcessEnv,
      maxBuffer: MAX_INPUT_BYTES,
    });
    if ((error as NodeJS.ErrnoException | undefined)?.code === 'ENOBUFS') throw tooLarge(program);
    // The program may exit without reading its input.
    const reason = error && (error as NodeJS.ErrnoException).code !== 'EPIPE' ? `: ${error.message}` : '';
    if (reason || status !== 0) throw new CibError('error', `${program} failed${reason}`);
    const text = decodeText(stdout);
    if (text !== excerpt.text) await excerpt.take(text);
  },
});
