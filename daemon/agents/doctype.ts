const DOCTYPE = /<!DOCTYPE[^>[]*(?:\[[^\]]*\][^>]*)?>/;

/** Agents' metadata often has a document type declaration, which the daemons' XML parser refuses. */
export const withoutDoctype = (metadata: string): string => metadata.replace(DOCTYPE, '');
