/** Loader hooks: modules that are imported by a URL with `?break=N`, and what they import, have that break in them. */
import type { LoadHook, ResolveHook } from 'node:module';
import { BREAKS } from './breaks.js';

const QUERY = /\?break=(\d+)$/;
/** A process can configure the native library only once, so all mutants share this module. */
const NATIVE = '/lib/os/ffi/native.js';

export const resolve: ResolveHook = async (specifier, context, next) => {
  const found = await next(specifier, context);
  const [query] = QUERY.exec(context.parentURL ?? '') ?? [];
  const isOurs = found.url.startsWith('file:') && !found.url.includes('/node_modules/') && !found.url.endsWith(NATIVE);
  return query && isOurs && !QUERY.test(found.url) ? { ...found, url: found.url + query } : found;
};

export const load: LoadHook = async (url, context, next) => {
  const loaded = await next(url, context);
  const [query = '', number] = QUERY.exec(url) ?? [];
  const change = BREAKS[Number(number)];
  const edits = change ? [change, ...(change.also ?? [])].filter(({ file }) => url.endsWith(`/${file}${query}`)) : [];
  if (edits.length === 0) return loaded;
  return {
    ...loaded,
    source: edits.reduce((source, { from, to }) => source.replace(from, () => to), String(loaded.source)),
  };
};
