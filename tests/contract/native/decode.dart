// Reads a class name and a JSON text from each line, decodes the text, and prints it encoded again.
import 'dart:convert';
import 'dart:io';

import 'lib/api.dart';

void main() async {
  await for (final line in stdin.transform(utf8.decoder).transform(const LineSplitter())) {
    final [type, text] = jsonDecode(line);
    try {
      print(jsonEncode(await ApiClient().deserializeAsync(text, type)));
    } catch (error) {
      print(jsonEncode({'dart_error': '$error'}));
    }
  }
}
