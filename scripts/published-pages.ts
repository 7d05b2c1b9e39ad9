/** The passages that hold only until Quorate is in a registry. The first release rewrites them. */

const REWRITES: readonly (readonly [before: RegExp, after: string])[] = [
  // The README.
  [/Quorate is not in a registry yet, so \[install it\](\(\S+\)) from a clone\./, '[Install Quorate]$1 from npm.'],
  [
    /^(npm start .*\nnpm test .*\n)npm run tarball .*\nnpm install \S+ +(#.*\n)(npx quorate .*\n)/m,
    'npm install quorate                $2$3$1',
  ],
  // The page on installing.
  [
    /(?<=\.) Quorate is not in the public registry yet, so build its tarball([^]*?)(You now have [^]*?## From a tarball or from git\n\n)/,
    '\n\n```sh\nnpm install quorate\n```\n\n$2To install without a registry, build the tarball$1',
  ],
  // The READMEs of the primitives.
  [/^It is not in the public registry yet, so \[.*?\](\(\S+\))\. .*/m, 'Install it from npm, or [from its tarball]$1:'],
];

/** Returns the text of a page as it must read once Quorate is published. */
export function asPublished(page: string): string {
  return REWRITES.reduce((text, [before, after]) => text.replace(before, after), page);
}
