import { spawn, spawnSync } from 'node:child_process';
import { CibError, onFile } from '../../cib/result/error.js';
import { writeDurably } from '../../lib/os/fs/write.js';
import { findProgram } from '../find-program.js';
import type { Environment } from '../session.js';

export const findDot = (env: Environment, program: string): string | undefined => findProgram(program || 'dot', env);

export const findViewer = (env: Environment, program: string): string | undefined =>
  program ? findProgram(program, env) : (findProgram('dotty', env) ?? findProgram('xdot', env));

export const hasDisplay = (env: Environment): boolean => Boolean(env['DISPLAY'] || env['WAYLAND_DISPLAY']);

/**
 * Render a graph to a file with Graphviz.
 * @param program the configured program; `dot` if empty
 * @throws CibError `ENOENT` if it is not installed
 */
export function drawImage(graph: string, format: string, file: string, env: Environment, program: string): void {
  const dot = findDot(env, program);
  if (dot === undefined) throw new CibError('ENOENT', 'dot not found: install graphviz to draw images');
  const { error, status, stdout, stderr } = spawnSync(dot, [`-T${format}`], { input: graph, maxBuffer: Infinity });
  if (status !== 0) throw new CibError('error', `dot failed: ${error?.message ?? stderr.toString().trim()}`);
  onFile(file, () => writeDurably(file, stdout));
}

/**
 * Open a graph in a viewer.
 * @param program the configured viewer; dotty or xdot if empty
 * @throws CibError `ENOENT` without a viewer or display
 */
export function showGraph(file: string, env: Environment, program: string): void {
  const viewer = findViewer(env, program);
  if (viewer === undefined || !hasDisplay(env)) {
    throw new CibError(
      'ENOENT',
      viewer === undefined ? 'dotty not found' : 'cannot show the graph: no display available',
    );
  }
  spawn(viewer, [file], { detached: true, stdio: 'ignore' }).unref();
}
