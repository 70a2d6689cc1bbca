#!/bin/sh
# Regenerates the files in this directory with OpenSSL 3 and a JDK. The keys protect nothing.
set -eu
cd "$(dirname "$0")"
rm -f ./*.jks ./*.p12
work=$(mktemp -d)
trap 'rm -r "$work"' EXIT
ec="ec -pkeyopt ec_paramgen_curve:P-256"

# issue NAME KEY_TYPE SUBJECT [ISSUER]
issue() {
  openssl req -x509 -days 36500 -nodes -utf8 -multivalue-rdn -newkey $2 -subj "$3" \
    -keyout "$work/$1.key" -out "$work/$1.crt" ${4:+-CA "$work/$4.crt" -CAkey "$work/$4.key"}
}
issue root rsa:2048 /CN=root
issue intermediate "$ec" /CN=intermediate root
issue rsa rsa:2048 /CN=rsa intermediate
issue ec "$ec" /CN=ec intermediate
cat "$work/root.crt" "$work/intermediate.crt" >"$work/issuers.crt"

for key in rsa ec; do
  openssl pkcs12 -export -in "$work/$key.crt" -inkey "$work/$key.key" \
    -certfile "$work/issuers.crt" -passout pass:store-secret -out "openssl-$key.p12"
  copy="-importkeystore -srckeystore openssl-$key.p12 -srcstorepass store-secret -srcalias 1"
  keytool $copy -deststorepass store-secret -deststoretype PKCS12 -destkeystore "keytool-$key.p12"
  keytool $copy -deststorepass store-secret -deststoretype JKS -destkeystore "keytool-$key.jks" \
    -destkeypass key-secret
done
for ca in root intermediate; do
  add="-importcert -noprompt -alias $ca -file $work/$ca.crt -storepass store-secret"
  keytool $add -storetype JKS -keystore trust.jks
  keytool $add -storetype PKCS12 -keystore trust.p12
done

# subjects.txt has one line per certificate: its DER in base64, and the name that Java gives it.
n=0
while IFS= read -r subject; do
  n=$((n + 1))
  issue "subject-$n" "$ec" "$subject"
done <<'END'
/C=DE/O=Acme, Inc./OU=a+OU=b/CN=Zoë/emailAddress=zoe@example.com
/DC=com/DC=example/UID=u1/street=1 Main St/L=Köln/ST=NRW
/CN=#a=b\+c<d>e;f"g\\h
/CN=  two  spaces  /O= x
/title=Dr/serialNumber=42/GN=Ann/SN=Lee/postalCode=123/jurisdictionC=US
/CN=admin,O=Acme
/CN=日本語 😀
END
cat >"$work/Subjects.java" <<'END'
import java.io.*;
import java.security.cert.*;

class Subjects {
  public static void main(String[] files) throws Exception {
    for (String file : files) {
      var factory = CertificateFactory.getInstance("X.509");
      var certificate = (X509Certificate) factory.generateCertificate(new FileInputStream(file));
      String der = java.util.Base64.getEncoder().encodeToString(certificate.getEncoded());
      String line = der + " [" + certificate.getSubjectX500Principal().getName() + "]\n";
      System.out.write(line.getBytes("UTF-8"));
    }
  }
}
END
java "$work/Subjects.java" "$work"/subject-*.crt >subjects.txt
