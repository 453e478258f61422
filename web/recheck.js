// @ts-check
// The retry of a refused link, for the pages behind links and for the console. It uses only ECMAScript 5, and defines one global function.

/**
 * Make a request with a link's token, and repeat it once after two seconds if the link is refused. A server may refuse a valid link for a
 * moment, for example while the database is being upgraded.
 * @param {(answered: (status: number, answer: any) => void) => void} request
 * @param {(status: number, answer: any) => void} done Gets the last response.
 */
function withRecheck(request, done) {
  request(function (status, answer) {
    // A refusal with details comes from a server that knows the link, and has seen it end.
    if (["SR054", "SR096", "SR240"].indexOf(answer.code) >= 0 && !answer.details) {
      setTimeout(request, 2000, done);
    } else {
      done(status, answer);
    }
  });
}
