// Runs a bundled benchmark. `compare` and `timeline` are programs of their own.
const [, , first] = process.argv;
const program = first === 'compare' || first === 'timeline' ? first : 'main';
if (program === first) process.argv.splice(2, 1);
await import(`../bench/dist/${program}.js`);
