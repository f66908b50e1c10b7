/**
 * Shares a list of pure tasks with other processes of this build, which run at the lowest priority. The caller works
 * too, and in the end runs each task that has no result yet. So a worker that dies or starves costs no result and no time.
 *
 * The processes share unlinked files, and so need no event loop. The workers' standard input holds the input, and then
 * the numbers of the tasks. All read those through one file offset, so each number goes to one process.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync, fstatSync, mkdtempSync, openSync, readSync, rmSync, writeFileSync, writeSync } from 'node:fs';
import { availableParallelism, constants, freemem, setPriority, tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { BUILD } from '../build.js';
import { isOvercommitStrict } from '../overcommit.js';
import { writeAll } from '../stdio.js';
import { commandFor, isScript } from './subdaemon.js';

/** Further tasks are left to the caller. */
const MAX_SHARED_TASKS = 0x1_0000;
const TASK_NUMBERS = Uint16Array.from({ length: MAX_SHARED_TASKS }, (_, number) => number);
const MAX_OOM_SCORE = '1000';

/** Its result must survive JSON. */
export type Task<Result> = () => Result;

/** How many workers the other cores and half of the free memory allow. */
export function affordableWorkers(bytesEach: number): number {
  const isOurScript = /^main\.[jt]s$/.test(basename(process.argv[1] ?? ''));
  if (isOvercommitStrict() || (isScript() && !isOurScript)) return 0;
  const limit = process.constrainedMemory() || Number.POSITIVE_INFINITY;
  const free = Math.min(freemem(), process.availableMemory(), limit - process.memoryUsage.rss());
  return Math.max(0, Math.min(availableParallelism() - 1, Math.floor(free / 2 / bytesEach)));
}

function unlinkedFile(): number {
  const directory = mkdtempSync(join(tmpdir(), 'metronome-'));
  try {
    return openSync(join(directory, 'work'), 'wx+', 0o600);
  } finally {
    rmSync(directory, { recursive: true });
  }
}

function readAt(fd: number, position: number, length: number): Buffer {
  const bytes = Buffer.allocUnsafe(length);
  return bytes.subarray(0, length > 0 ? readSync(fd, bytes, 0, length, position) : 0);
}

function* claimedTasks<Result>(fd: number, tasks: readonly Task<Result>[]): IterableIterator<[number, Task<Result>]> {
  const claimed = new Uint16Array(1);
  while (readSync(fd, claimed, 0, claimed.byteLength, null) === claimed.byteLength) {
    const [number = 0] = claimed;
    const task = tasks[number];
    if (!task) return;
    yield [number, task];
  }
}

interface Worker {
  /** One line of JSON for each result. */
  readonly output: number;
  process?: ChildProcess;
  readBytes: number;
}

export class Workers {
  private queue: number | undefined;
  private readonly workers: Worker[] = [];

  /**
   * Starts as many of `count` workers as the system allows.
   * @param program calls `runWorker`
   */
  constructor(program: string, count: number, input: () => unknown) {
    if (count === 0) return;
    const [file, ...args] = commandFor(program);
    const { METRONOME_ARGV0: _, ...env } = process.env;
    const text = Buffer.from(JSON.stringify(input()));
    try {
      const queue = unlinkedFile();
      this.queue = queue;
      writeFileSync(queue, text);
      writeSync(queue, TASK_NUMBERS, 0, TASK_NUMBERS.byteLength, text.length);
      while (this.workers.length < count) {
        const worker: Worker = { output: unlinkedFile(), readBytes: 0 };
        this.workers.push(worker);
        worker.process = spawn(file, [...args, BUILD.id, String(text.length)], {
          env,
          stdio: [queue, worker.output, 'ignore'],
        });
        worker.process.on('error', () => {}).unref();
      }
    } catch {
      // The directory for temporary files is full or read-only, or a limit on processes is reached.
    }
  }

  /**
   * @param tasks the same as the workers derive from the input
   * @param onResult is called once for each task, in any order
   */
  run<Result>(tasks: readonly Task<Result>[], onResult: (result: Result) => void): Result[] {
    const results = new Map<number, Result>();
    const add = (number: number, result: Result): void => {
      if (results.has(number)) return;
      results.set(number, result);
      onResult(result);
    };
    const claimed = this.queue === undefined ? [] : claimedTasks(this.queue, tasks);
    for (const some of [claimed, tasks.entries()]) {
      for (const [number, task] of some) {
        for (const line of this.workers.flatMap(newLines)) add(...(JSON.parse(line) as [number, Result]));
        if (!results.has(number)) add(number, task());
      }
    }
    return tasks.map((_, number) => results.get(number) as Result);
  }

  stop(): void {
    for (const { process, output } of this.workers.splice(0)) {
      process?.kill('SIGKILL');
      closeSync(output);
    }
    if (this.queue !== undefined) closeSync(this.queue);
    this.queue = undefined;
  }
}

function newLines(worker: Worker): string[] {
  const bytes = readAt(worker.output, worker.readBytes, fstatSync(worker.output).size - worker.readBytes);
  const complete = bytes.subarray(0, bytes.lastIndexOf('\n') + 1);
  worker.readBytes += complete.length;
  return complete.toString().split('\n').slice(0, -1);
}

/** The main function of a worker. It ends with its caller, and does nothing for the caller of another build. */
export function runWorker<Input>(
  [build, length]: readonly string[],
  tasksOf: (input: Input) => readonly Task<unknown>[],
): number {
  if (build !== BUILD.id) return 64;
  const { ppid } = process;
  setPriority(constants.priority.PRIORITY_LOW);
  try {
    writeFileSync('/proc/self/oom_score_adj', MAX_OOM_SCORE);
  } catch {
    // A container may mount /proc read-only.
  }
  const tasks = tasksOf(JSON.parse(readAt(0, 0, Number(length)).toString()) as Input);
  for (const [number, task] of claimedTasks(0, tasks)) {
    if (process.ppid !== ppid) break;
    writeAll(1, `${JSON.stringify([number, task()])}\n`);
  }
  return 0;
}
