import { CibError } from '../../../cib/result/error.js';

/** Contents by path within the report. */
export type Files = Map<string, Buffer>;

const BLOCK = 512;
const OWNER = { uid: 0, gid: 0, uname: 'root', gname: 'root' } as const;

/**
 * A tar archive of files in memory.
 * @param time of all files, in milliseconds since 1970
 */
export async function tar(files: ReadonlyMap<string, Buffer>, time: number): Promise<Buffer> {
  const { Header, Pax } = await import('tar');
  const parts: Buffer[] = [];
  const add = (path: string, type: 'File' | 'Directory', content: Buffer = Buffer.alloc(0)): void => {
    const block = Buffer.alloc(BLOCK);
    const mode = type === 'File' ? 0o644 : 0o755;
    const needsPax = new Header({ ...OWNER, path, type, mode, size: content.length, mtime: new Date(time) }).encode(
      block,
    );
    if (needsPax) parts.push(new Pax({ path }).encode());
    parts.push(block, content, Buffer.alloc((BLOCK - (content.length % BLOCK)) % BLOCK));
  };
  const directories = new Set<string>();
  for (const [path, content] of files) {
    for (const { index } of path.matchAll(/\//g)) {
      const directory = path.slice(0, index + 1);
      if (!directories.has(directory)) add(directory, 'Directory');
      directories.add(directory);
    }
    add(path, 'File', content);
  }
  return Buffer.concat([...parts, Buffer.alloc(2 * BLOCK)]);
}

/**
 * The regular files of a tar archive.
 * @throws CibError `EINVAL`
 */
export async function untar(bytes: Buffer): Promise<Files> {
  // The parser refuses an archive without entries.
  if (bytes.equals(Buffer.alloc(2 * BLOCK))) return new Map();
  const { Parser } = await import('tar');
  const files: Files = new Map();
  let isComplete = false;
  return new Promise((resolve, reject) => {
    const damaged = (): void => reject(new CibError('EINVAL', 'the archive is truncated or corrupt'));
    const parser = new Parser({
      strict: true,
      onReadEntry(entry) {
        const { path, type } = entry;
        const chunks: Buffer[] = [];
        if (path.split('/').includes('..')) reject(new CibError('EINVAL', `${path} points outside the archive`));
        entry.on('data', (chunk) => chunks.push(chunk));
        entry.on('end', () => type === 'File' && files.set(path, Buffer.concat(chunks)));
      },
    });
    parser.on('error', damaged);
    parser.on('nullBlock', () => (isComplete = true));
    parser.on('end', () => (isComplete ? resolve(files) : damaged()));
    parser.end(bytes);
  });
}
