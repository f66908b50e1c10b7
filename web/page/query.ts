import { useContext, useEffect, useState } from 'preact/hooks';
import { Drafts } from './draft-state.js';
import { get } from './request.js';

/** The server answers these from the user's draft, so they are repeated when that changes. */
const FROM_DRAFT = /^(?:configured\?|properties$)/;

/**
 * The answer to a query, or the message of its error. It is undefined until the first one arrives.
 * @param path undefined to ask nothing
 * @param triggers the query is repeated when one of these changes
 */
export function useQuery<Body extends object>(
  path: string | undefined,
  triggers: readonly unknown[],
): Body | string | undefined {
  const [found, setFound] = useState<Body | string>();
  const { summary } = useContext(Drafts);
  useEffect(() => {
    if (path === undefined) return;
    let isCurrent = true;
    const show = (answer: Body | string): void => {
      if (isCurrent) setFound(answer);
    };
    get<Body>(path).then(show, (error: Error) => show(error.message));
    return () => {
      isCurrent = false;
    };
  }, [path, FROM_DRAFT.test(path ?? '') && summary, ...triggers]);
  return found;
}
