/** Reads a script: a file at once, and a pipe as its lines arrive. */
import { closeSync, fstatSync, openSync, statSync } from 'node:fs';
import { CibError, inFile } from '../cib/result/error.js';
import { decodeText } from '../cib/xml/decode.js';
import { reserveForScript } from '../lib/os/fs/read.js';
import { lineBlocks } from '../lib/os/fs/stream.js';
import { decodeContent, isPlainText, readText, STANDARD_INPUT } from '../lib/os/fs/text.js';
import { type LogicalLine, logicalLines, physicalLines, ScriptSize } from './grammar/words.js';

/** Whole commands, whose positions count from the start of `text`. */
export interface ScriptPart {
  readonly text: string;
  readonly lines: readonly LogicalLine[];
  readonly linesBefore: number;
}

/** @throws system errors; CibError for an invalid encoding, or a script that is too large */
export async function* scriptParts(path: string): AsyncGenerator<ScriptPart> {
  const partOf = (text: string, linesBefore = 0) => ({
    text,
    linesBefore,
    lines: inFile(path, () => logicalLines(text)),
  });
  const isStandardInput = path === STANDARD_INPUT;
  const stats = isStandardInput ? fstatSync(0) : statSync(path);
  if (!stats.isFIFO() && !stats.isSocket()) {
    yield partOf(await readText(path));
    return;
  }
  const fd = isStandardInput ? 0 : openSync(path, 'r');
  reserveForScript(fd);
  try {
    let linesBefore = 0;
    const blocks = lineBlocks(fd, isStandardInput ? 'standard input' : path);
    for await (const text of wholeCommands(decoded(blocks, path))) {
      // Without a line feed in the text, a carriage return would end a line even inside quotes.
      yield partOf(linesBefore > 0 && !text.includes('\n') ? `${text}\n` : text, linesBefore);
      linesBefore += physicalLines(text).length - 1;
    }
  } finally {
    if (!isStandardInput) closeSync(fd);
  }
}

async function* decoded(blocks: AsyncGenerator<Buffer>, path: string): AsyncGenerator<string> {
  const size = new ScriptSize();
  let lineFeeds = 0;
  for await (const block of blocks) {
    if (lineFeeds === 0 && !isPlainText(block)) {
      const all = [block];
      for await (const next of blocks) all.push(next);
      yield await decodeContent(Buffer.concat(all), path);
      return;
    }
    const text = inFile(path, () => decodeAfter(lineFeeds, block));
    inFile(path, () => size.add(text));
    lineFeeds += text.split('\n').length - 1;
    yield text;
  }
}

function decodeAfter(lineFeeds: number, block: Buffer): string {
  try {
    return decodeText(block, 'utf-8');
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    throw new CibError(error.code, error.message, { line: lineFeeds + (error.place.line ?? 1) });
  }
}

/** Holds back the lines that end in a backslash, until the command is complete. */
async function* wholeCommands(texts: AsyncGenerator<string>): AsyncGenerator<string> {
  let held = '';
  for await (const text of texts) {
    const end = endOfCommands(text);
    if (end > 0) yield held + text.slice(0, end);
    held = (end > 0 ? '' : held) + text.slice(end);
  }
  if (held !== '') yield held;
}

/** The offset after the last line that is not continued. */
function endOfCommands(text: string): number {
  let end = text.length;
  while (end > 0) {
    const start = end > 1 ? text.lastIndexOf('\n', end - 2) + 1 : 0;
    if (!text.slice(start, end).trimEnd().endsWith('\\')) break;
    end = start;
  }
  return end;
}
